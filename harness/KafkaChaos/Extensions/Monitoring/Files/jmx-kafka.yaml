# The metrics of a Kafka broker or controller for the JMX exporter, by the names that Strimzi's dashboards and alerts ask for.
lowercaseOutputName: true
# Chosen, because all of them would cost each broker a third of a second of CPU for every scrape. Of the controller's many timers, two.
includeObjectNames:
  - kafka.server:type=ReplicaManager,name=*
  - kafka.server:type=BrokerTopicMetrics,name=*
  - kafka.server:type=DelayedOperationPurgatory,name=NumDelayedOperations,delayedOperation=Produce
  - kafka.server:type=KafkaServer,name=BrokerState
  - kafka.server:type=KafkaRequestHandlerPool,name=*
  - kafka.server:type=SessionExpireListener,name=*
  - kafka.server:type=ZooKeeperClientMetrics,name=*
  - kafka.server:type=raft-metrics
  - kafka.server:type=broker-metadata-metrics
  - kafka.controller:type=KafkaController,*
  - kafka.controller:type=ControllerStats,name=LeaderElectionRateAndTimeMs
  - kafka.controller:type=ControllerStats,name=UncleanLeaderElectionsPerSec
  - kafka.controller:type=ControllerEventManager,name=EventQueueSize
  - kafka.network:type=SocketServer,name=NetworkProcessorAvgIdlePercent
  - kafka.network:type=RequestMetrics,name=TotalTimeMs,request=Produce
  - kafka.network:type=RequestMetrics,name=TotalTimeMs,request=FetchConsumer
  - kafka.network:type=RequestMetrics,name=DeprecatedRequestsPerSec,*
  - kafka.log:type=LogManager,name=OfflineLogDirectoryCount
rules:
  # Words become labels.
  - pattern: 'kafka.server<type=SessionExpireListener, name=SessionState><>Value: (\w+)'
    name: kafka_server_sessionexpirelistener_sessionstate
    value: 1
    labels: { state: '$1' }
  - pattern: 'kafka.server<type=raft-metrics><>current-state: (.+)'
    name: kafka_server_raftmetrics_current_state
    value: 1
    labels: { state: '$1' }
  - pattern: 'kafka.server<type=raft-metrics><>([\w-]+):'
    cache: true
    name: kafka_server_raftmetrics_$1
    type: GAUGE
  - pattern: 'kafka.server<type=broker-metadata-metrics><>([\w-]+):'
    cache: true
    name: kafka_server_brokermetadatametrics_$1
    type: GAUGE
  - pattern: 'kafka.network<type=RequestMetrics, name=DeprecatedRequestsPerSec, request=(\w+), version=(\d+), clientSoftwareName=(.+), clientSoftwareVersion=(.+)><>Count'
    cache: true
    name: kafka_network_requestmetrics_deprecatedrequests_total
    type: COUNTER
    labels: { request: '$1', version: '$2', client: '$3', client_version: '$4' }
  - pattern: 'kafka.(\w+)<type=(\w+), name=(\w+)Percent><>(?:MeanRate|Value)'
    cache: true
    name: kafka_$1_$2_$3_percent
    type: GAUGE
  - pattern: 'kafka.(\w+)<type=(\w+), name=(\w+)PerSec><>Count'
    cache: true
    name: kafka_$1_$2_$3_total
    type: COUNTER
  - pattern: 'kafka.(\w+)<type=(\w+), name=(\w+), (\w+)=(.+)><>Value'
    cache: true
    name: kafka_$1_$2_$3
    type: GAUGE
    labels: { '$4': '$5' }
  - pattern: 'kafka.(\w+)<type=(\w+), name=(\w+)><>Value'
    cache: true
    name: kafka_$1_$2_$3
    type: GAUGE
  # The exporter puts _total behind _count, as it does with Strimzi's rules.
  - pattern: 'kafka.(\w+)<type=(\w+), name=(\w+), (\w+)=(.+)><>Count'
    cache: true
    name: kafka_$1_$2_$3_count
    type: COUNTER
    labels: { '$4': '$5' }
  - pattern: 'kafka.(\w+)<type=(\w+), name=(\w+)><>Count'
    cache: true
    name: kafka_$1_$2_$3_count
    type: COUNTER
  - pattern: 'kafka.(\w+)<type=(\w+), name=(\w+), (\w+)=(.+)><>(\d+)thPercentile'
    cache: true
    name: kafka_$1_$2_$3
    type: GAUGE
    labels: { '$4': '$5', quantile: '0.$6' }
  - pattern: 'kafka.(\w+)<type=(\w+), name=(\w+)><>(\d+)thPercentile'
    cache: true
    name: kafka_$1_$2_$3
    type: GAUGE
    labels: { quantile: '0.$4' }
