# The ports of a copy on ZooKeeper.
compose:
  file: adopt/patroni-demo/docker-compose.yml
  ports: { zookeeper: 2182, zookeeper-peers: 2889, zookeeper-election: 3889 }
  member-ports:
    zookeeper1: { zookeeper: 2183, zookeeper-peers: 2890, zookeeper-election: 3890 }
store: { kind: zookeeper }
