scenario: the key status is deleted after the first leader has failed
about: >-
  With check_timeline, the replicas took the missing key for a sign that the history was lost too,
  and waited for the failed leader.
environment: three-nodes-check-timeline
workload: { writes: 50/s }
steps:
  - power-off: leader
  - delete-keys: status
  - expect: { leader: another-node }
    within: 30s
  - expect: { writes: flowing }
    within: 10s
promises:
  leaders-at-once: { at-most: 1 }
