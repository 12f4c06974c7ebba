scenario: the only node that may lead cannot be promoted, since its disk is full
about: >-
  The synchronous standby's disk is full when the leader dies. A promotion needs a new WAL segment,
  so every attempt fails. But a new leader first writes the key `sync`, which makes all other
  members ineligible; unless it withdraws that, all wait for the full disk, even a leader that has
  returned with every acknowledged write. Found by `soak`: three nodes waited for one with a full
  disk.
environment: three-nodes-synchronous
workload: { writes: 10/s }
steps:
  - fill-disk: synchronous-standby
    for: 90s
  - kill: leader
    for: 25s
  - wait: 100s
promises:
  writes-out: { at-most: 45s }
  acknowledged-writes-lost: { exactly: 0 }
  leaders-at-once: { at-most: 1 }
  every-node-streams-again: { within: 60s }
expected:
  patroni:
    breaks: writes-out
    because: >-
      Patroni 4.1.5 leaves the key to the node with the full disk, and the key `sync` names no
      other; the leader that has returned waits until there is space.
