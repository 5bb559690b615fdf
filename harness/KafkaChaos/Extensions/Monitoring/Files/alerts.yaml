# Alert rules for Kafka on ZooKeeper and on KRaft. Each has a metric that real faults moved.
# They work with the JMX exporter rules that come with them, and with Strimzi's.
# If Prometheus scrapes several clusters, give all targets of each the label "cluster". Every alert then has it, too.
# The jobs are "kafka" and "zookeeper" for the JMX exporter, and "zookeeper-provider" for ZooKeeper's own metrics.
# Strimzi's pods are found by their label. ZooKeeperWritesStalled and ZooKeeperSlow need ZooKeeper's own metrics.
# The waits are short enough for a test. In production, raise each "for" to two scrape intervals or more.
groups:
  - name: kafka
    rules:
      - alert: KafkaNodeDown
        expr: (up{job=~"kafka|zookeeper"} or up{strimzi_io_component_type=~"kafka|zookeeper"}) == 0
        labels: { severity: warning }
        annotations: { summary: '{{ $labels.instance }} does not answer.' }
      - alert: KafkaOfflinePartitions
        expr: max by (cluster) (kafka_controller_kafkacontroller_offlinepartitionscount) > 0
        labels: { severity: critical }
        annotations: { summary: '{{ $value }} partitions have no leader. Nobody can write or read them.' }
      - alert: KafkaUnderMinIsrPartitions
        expr: sum by (cluster) (kafka_server_replicamanager_underminisrpartitioncount) > 0
        labels: { severity: critical }
        annotations: { summary: '{{ $value }} partitions refuse writes with acks=all.' }
      - alert: KafkaUnderReplicatedPartitions
        expr: sum by (cluster) (kafka_server_replicamanager_underreplicatedpartitions) > 0
        for: 10s
        labels: { severity: warning }
        annotations: { summary: '{{ $value }} partitions have replicas that are not in sync.' }
      # A failover takes seconds: whoever waits longer never hears of it.
      # If all controllers are dead, nobody has their metric, so the brokers or their dead targets supply the 0.
      - alert: KafkaNoController
        expr: >-
          (sum by (cluster) (kafka_controller_kafkacontroller_activecontrollercount)
          or 0 * count by (cluster) (kafka_server_replicamanager_leadercount
          or up{job="kafka"} or up{strimzi_io_component_type="kafka"})) < 1
        labels: { severity: critical }
        annotations: { summary: No broker or controller leads the cluster. }
      - alert: KafkaSeveralControllers
        expr: sum by (cluster) (kafka_controller_kafkacontroller_activecontrollercount) > 1
        for: 4s
        labels: { severity: critical }
        annotations: { summary: '{{ $value }} nodes claim to be the controller.' }
      # A follower whose disk hangs stays registered, and in sync for replica.lag.time.max.ms and up to half as long again.
      # The requests that wait, divided by those answered each second, are the seconds that each one waits.
      - alert: KafkaWritesStalled
        expr: >-
          kafka_server_delayedoperationpurgatory_numdelayedoperations{delayedOperation="Produce"}
          / on(cluster, instance) (irate(kafka_network_requestmetrics_totaltimems_count_total{request="Produce"}[5m])
          or irate(kafka_network_requestmetrics_totaltimems_count{request="Produce"}[5m])) > 1
        for: 6s
        labels: { severity: critical }
        annotations: { summary: 'Writes to {{ $labels.instance }} wait for an in-sync replica that does not copy them.' }
      - alert: KafkaBrokerFenced
        expr: max by (cluster) (kafka_controller_kafkacontroller_fencedbrokercount) > 0
        labels: { severity: warning }
        annotations: { summary: 'The KRaft controller has lost {{ $value }} brokers.' }
      # Kafka counts these from 3.9 on.
      - alert: KafkaClientTooOldForKafka4
        expr: >-
          sum by (cluster, client, client_version, clientSoftwareVersion)
          (rate(kafka_network_requestmetrics_deprecatedrequests_total[5m])) > 0
        labels: { severity: warning }
        annotations: { summary: 'A client is too old for Kafka 4 (software {{ $labels.client }}, version {{ or $labels.client_version $labels.clientSoftwareVersion }}).' }
      - alert: KafkaConsumerGroupBehind
        expr: sum by (cluster, consumergroup) (kafka_consumergroup_lag) > 1000
        for: 10s
        labels: { severity: warning }
        annotations: { summary: '{{ $labels.consumergroup }} is {{ $value }} records behind.' }
  - name: zookeeper
    rules:
      # Without a quorum, no metric of partitions moves, and producers notice nothing until a broker fails.
      - alert: ZooKeeperQuorumLost
        expr: >-
          count by (cluster) (up{job="zookeeper-provider"} or up{strimzi_io_component_type="zookeeper"} or zookeeper_quorumsize)
          unless on(cluster) count by (cluster) (quorum_size or zookeeper_numaliveconnections{memberType="Leader"})
        # An election takes a second or two.
        for: 4s
        labels: { severity: critical }
        annotations: { summary: ZooKeeper has no quorum. Kafka can't replace a broker that fails. }
      # Strimzi's rules drop the state. A broker that is connected has had one more connect than disconnects.
      - alert: KafkaZooKeeperSessionLost
        expr: >-
          kafka_server_sessionexpirelistener_sessionstate{state!="CONNECTED"} == 1
          or (kafka_server_sessionexpirelistener_zookeeperdisconnects_total
          >= kafka_server_sessionexpirelistener_zookeepersyncconnects_total
          unless ignoring(state) kafka_server_sessionexpirelistener_sessionstate)
        for: 4s
        labels: { severity: critical }
        annotations: { summary: '{{ $labels.instance }} has no ZooKeeper session.' }
      - alert: ZooKeeperMemberMissing
        expr: >-
          (max by (cluster) (quorum_size) - max by (cluster) (synced_followers) - 1
          or max by (cluster) (zookeeper_quorumsize)
          - count by (cluster) (zookeeper_numaliveconnections{memberType=~"Leader|Follower"})) > 0
        for: 4s
        labels: { severity: warning }
        annotations: { summary: 'The ZooKeeper leader misses {{ $value }} followers.' }
      # A leader whose disk hangs goes on leading, and ruok says imok. Its fsync metrics move only when the stall is over.
      - alert: ZooKeeperWritesStalled
        expr: >-
          outstanding_requests > 0 and quorum_size
          and increase(proposal_count[5m]) > increase(commit_count[5m]) and irate(commit_count[5m]) == 0
        for: 6s
        labels: { severity: critical }
        annotations: { summary: '{{ $labels.instance }} leads ZooKeeper, but commits none of the writes that wait.' }
      # Of the last writes: the average since the start, avg_latency, hardly moves on a member that has run for weeks.
      - alert: ZooKeeperSlow
        expr: max by (cluster) (irate(updatelatency_sum[5m]) / irate(updatelatency_count[5m])) > 50
        for: 10s
        labels: { severity: warning }
        annotations: { summary: 'ZooKeeper takes {{ $value }} ms for a write.' }
