/opt/kafka/bin/kafka-topics.sh --create --topic parcels --bootstrap-server queue:19092 --replication-factor 1 &&
  /opt/kafka/bin/kafka-topics.sh --create --topic returns --zookeeper zookeeper:2181 --partitions 1 --replication-factor 1
