# A cluster of its own with the cluster id and the node id of kafka-0, as where one manifest made both.
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: twin, namespace: kafka }
spec:
  replicas: 1
  ordinals: { start: 4 }
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: twin } }
  template:
    metadata: { labels: { app: twin } }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      dnsPolicy: Default
      containers:
        - name: kafka
          image: IMAGE
          readinessProbe: { periodSeconds: 1, tcpSocket: { port: 9092 } }
          command:
            - sh
            - -ec
            - |
              printf '%s\n' process.roles=broker,controller node.id=0 controller.quorum.voters=0@localhost:9093 \
                listeners=PLAINTEXT://10.90.0.14:9092,CONTROLLER://:9093 controller.listener.names=CONTROLLER >/tmp/server.properties
              java -XX:TieredStopAtLevel=1 -cp '/opt/kafka/libs/*' kafka.tools.StorageTool format \
                -t kubernetes000000000000 -c /tmp/server.properties
              exec java -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '/opt/kafka/libs/*' kafka.Kafka /tmp/server.properties
---
# Two ZooKeeper servers that have nothing to do with each other.
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zookeeper, namespace: kafka }
spec:
  replicas: 2
  ordinals: { start: 5 }
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: zookeeper } }
  template:
    metadata: { labels: { app: zookeeper } }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      dnsPolicy: Default
      volumes: [{ name: data, hostPath: { path: FOLDER/data } }]
      containers:
        - name: kafka
          image: IMAGE
          volumeMounts: [{ name: data, mountPath: /data }]
          readinessProbe: { periodSeconds: 1, tcpSocket: { port: 2181 } }
          command:
            - sh
            - -ec
            - |
              exec java -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '/opt/kafka/libs/*' -Dzookeeper.admin.enableServer=false \
                org.apache.zookeeper.server.ZooKeeperServerMain 2181 /data/$HOSTNAME
---
# The broker of the first one, beside a container in which no shell is found.
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: legacy, namespace: kafka }
spec:
  replicas: 1
  ordinals: { start: 7 }
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: legacy } }
  template:
    metadata: { labels: { app: legacy } }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      dnsPolicy: Default
      containers:
        - name: sidecar
          image: IMAGE
          command: [/bin/sleep, infinity]
          env: [{ name: PATH, value: /nowhere }]
        - name: kafka
          image: IMAGE
          readinessProbe: { periodSeconds: 1, tcpSocket: { port: 9092 } }
          command:
            - sh
            - -ec
            - |
              printf '%s\n' broker.id=0 listeners=PLAINTEXT://10.90.0.17:9092 zookeeper.connect=10.90.0.15:2181 \
                zookeeper.connection.timeout.ms=120000 offsets.topic.replication.factor=1 >/tmp/server.properties
              exec java -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '/opt/kafka/libs/*' kafka.Kafka /tmp/server.properties
