scenario: the address in a member key belongs to another member
about: >-
  While node2 restarts, its member key names an address at which the leader answers, as when
  addresses are reused. That answer does not show a second node2, so the agent must start.
environment:
  based-on: three-nodes
  store: { kind: zookeeper }
first-leader: node1
workload: { writes: 50/s }
steps:
  - kill: node2
    for: 1s
  - write-key: { key: members/node2, value: '{"state": "running", "role": "replica", "api_url": "http://node1:8008/patroni"}' }
  - wait: 10s
promises:
  every-node-streams-again: { within: 30s }
