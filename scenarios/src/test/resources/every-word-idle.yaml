# The words that exclude some in every-word.yaml.
scenario: idle clients without a proxy
environment:
  based-on: three-nodes
  route: direct
  agent: { configuration: { slots: { feed: { type: logical, database: ordeal, plugin: pgoutput } } } }
  postgresql: { parameters: { wal_level: logical } }
workload: { idle-clients: 50, idle-interval: 5s, idle-login-limit: 30s, writes: 10/s, consumer: { slot: feed, interval: 2s } }
steps:
  - kill: leader
promises:
  clients-served-again: { within: 30s }
  changes-skipped: { exactly: 0 }
