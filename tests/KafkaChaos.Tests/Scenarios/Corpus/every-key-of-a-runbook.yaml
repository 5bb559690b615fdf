# yaml-language-server: $schema=../../../../scenarios/schema/scenario.schema.json
question: Are the keys of a deployment and of a runbook read?
topology:
  zones: { a: { zookeeper: 3 } }
  zookeeper: { version: 3.9.4 }
  deployment:
    chroot: /prod
    quorum: static
    client-port: server-line
    login: true
    operator: Strimzi
    nodes:
      zookeeper-a-1: { id: 7, host: zk1, port: 2181, quorum-port: 2888, election-port: 3888 }
      zookeeper-a-2: { id: 2, host: zk2, client-host: zk2-clients, advertised-host: zk2, disk-size: 240GB, log-level: INFO }
      zookeeper-a-3: { unit: zk, config-file: /etc/zoo.cfg, stop: zk stop, replace: zk install, start: zk start, restart: zk roll }
steps:
  - after: 1s
    make-dynamic: {}
    by-runbook: { title: stage 1, actions: [{ action: note, text: Nothing is to be done. }], files: {} }
