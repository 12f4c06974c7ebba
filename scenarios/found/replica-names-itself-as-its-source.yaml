scenario: a replica's tag replicatefrom names the replica itself
about: >-
  This happens where all nodes share one template. The replica ignores the tag and streams from the
  leader, which must keep a slot for it. Found by `explore` in the reference agent, whose leader
  did so only while `member_slots_ttl` was above 0.
environment:
  based-on: three-nodes
  agent:
    tags: { node2: { replicatefrom: node2 }, node3: { replicatefrom: node3 } }
workload: { writes: 50/s }
settle: 30s
steps:
  - reconfigure: { member_slots_ttl: 0 }
  - after: 3s
    restart-server: every-replica
  - switchover: { to: any-replica }
  - expect: { streaming: 2 }
    within: 30s
promises:
  every-node-streams-again: { within: 30s }
