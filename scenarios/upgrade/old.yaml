versions: { patroni: 4.1.0 }
replication: { mode: synchronous, standbys: 2 }
agent: { kind: patroni, tags: { node3: { failover_priority: 2 } } }
