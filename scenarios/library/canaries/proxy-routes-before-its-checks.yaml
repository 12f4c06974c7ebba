scenario: "canary: a restarted proxy routes before its first checks"
about: A new HAProxy counts every server as up until it has checked it, so writers reach replicas.
incident: https://github.com/haproxy/haproxy/issues/918
environment:
  based-on: three-nodes
  proxy: { check-interval: 3s, fall: 3, rise: 2, shutdown-sessions: off }
workload: { writes: 50/s, writers: 3, statement-limit: 5s }
steps:
  - restart: { member: proxy, down-for: 1s }
  - wait: 8s
promises:
  writes-misrouted: { at-most: 0 }
  writes-refused: { at-most: 0 }
expected:
  any:
    breaks: writes-refused
    because: The replicas refuse the writes; none is acknowledged by the wrong node.
