# The metrics of a ZooKeeper member for the JMX exporter, by the names that Strimzi's dashboards and alerts ask for.
lowercaseOutputName: true
includeObjectNames: ['org.apache.ZooKeeperService:*']
rules:
  - pattern: 'org.apache.ZooKeeperService<name0=\w+><>(\w+)'
    cache: true
    name: zookeeper_$1
    type: GAUGE
  - pattern: 'org.apache.ZooKeeperService<name0=\w+, name1=replica.(\d+)><>(\w+)'
    cache: true
    name: zookeeper_$2
    type: GAUGE
    labels: { replicaId: '$1' }
  - pattern: 'org.apache.ZooKeeperService<name0=\w+, name1=replica.(\d+), name2=(\w+)><>(\w+)'
    cache: true
    name: zookeeper_$3
    type: GAUGE
    labels: { replicaId: '$1', memberType: '$2' }
  - pattern: 'org.apache.ZooKeeperService<name0=\w+, name1=replica.(\d+), name2=(\w+), name3=(\w+)><>(\w+)'
    cache: true
    name: zookeeper_$3_$4
    type: GAUGE
    labels: { replicaId: '$1', memberType: '$2' }
