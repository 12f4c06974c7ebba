scenario: an agent that comes back starts its primary by a key that is about to expire
about: >-
  The leader's agent was killed and comes back shortly before the leader key expires, which is still
  under the lease of the dead agent; the guardian has just stopped the server. Over slow links the
  new agent gets a lease of its own a moment later.
environment: three-nodes
workload: { writes: 50/s }
steps:
  - kill: { agent: leader }
    for: 2650ms
  - slow: { between: leader, and: everything-else, latency: 139ms, jitter: 43ms }
    for: 9300ms
  - wait: 8s
promises:
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  every-node-streams-again: { within: 60s }
