services:
  queue:
    image: apache/kafka:3.9.2
    command: sh -c "kafka-storage.sh format --add-scram 'SCRAM-SHA-512=[name=bob,password=bobs-secret]' && /etc/kafka/docker/run"
    environment:
      KAFKA_NODE_ID: 0
      KAFKA_NUM_PARTITIONS: 4
      KAFKA_ADVERTISED_LISTENERS: OUT://localhost:29092,IN://queue:19092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: IN:SASL_PLAINTEXT,OUT:SASL_PLAINTEXT
      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN,SCRAM-SHA-512
      KAFKA_LISTENER_NAME_IN_PLAIN_SASL_JAAS_CONFIG: >
        org.apache.kafka.common.security.plain.PlainLoginModule required user_job="jobs-secret";
      KAFKA_LISTENER_NAME_OUT_PLAIN_SASL_JAAS_CONFIG: >
        org.apache.kafka.common.security.plain.PlainLoginModule required user_ann="anns-secret" "user_e@x"="it's \"odd\";";
      KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer
      KAFKA_SUPER_USERS: User:ann;User:bob;User:job

  kafka-init:
    image: kafkachaos/services:bookworm
    command:
      - python
      - -uc
      - |
        import confluent_kafka
        login = {"security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "PLAIN", "sasl.username": "job", "sasl.password": "jobs-secret"}
        print(login)
        producer = confluent_kafka.Producer({"bootstrap.servers": "queue:19092", **login})
        producer.produce("greetings", b"hello")
        assert producer.flush(60) == 0
        anonymous = confluent_kafka.Producer({"bootstrap.servers": "queue:19092"})
        anonymous.produce("greetings", b"no login")
        assert anonymous.flush(5) == 1
