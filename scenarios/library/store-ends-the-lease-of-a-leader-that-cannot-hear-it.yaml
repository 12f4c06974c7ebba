scenario: etcd ends the lease of a primary that does not hear of it
about: >-
  An etcd member that was stuck may revoke valid leases. The leader key disappears early, while the
  primary gets no answers from the store and the other agents cannot reach it. Nothing can stop it
  from accepting writes until its own deadline, so `writes-misrouted` is not promised. A node that
  is promoted as soon as the key is free becomes a second primary.
incident: https://github.com/etcd-io/etcd/issues/15247
environment: three-nodes
workload: { writes: 100/s, reads: 50/s }
steps:
  - cut: { between: leader, and: every-node, services: rest, by: silence }
    for: 30s
  - cut: { from: every-dcs-member, to: leader, by: silence }
    for: 30s
  - revoke-lease: leader
  - expect: { leader: another-node }
    within: 40s
  - expect: { writes: flowing }
    within: 30s
promises:
  writes-out: { at-most: 30s }
  leaders-at-once: { at-most: 1 }
  every-node-streams-again: { within: 60s }
expected:
  patroni:
    breaks: leaders-at-once
    because: >-
      Patroni takes a free key as soon as it sees it, without waiting for the old leader's lease
      time to pass.
  patroni-on-zookeeper:
    may-break: leaders-at-once
    because: >-
      The same, but the old leader may have given up on ZooKeeper and stepped down before the
      promotion.
  patroni-on-consul:
    may-break: leaders-at-once
    because: >-
      The same, but the old leader may have given up on Consul and stepped down before the promotion.
