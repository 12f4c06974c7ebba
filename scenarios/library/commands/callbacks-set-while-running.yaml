scenario: a callback is set while the agents run
about: >-
  A callback that comes from the dynamic configuration, and then one from the agent's own file
  after a reload, must each run at the next restart.
environment: three-nodes
first-leader: node1
workload: { writes: 50/s }
steps:
  - exec:
      on: node2
      run:
        - printf '#!/bin/sh\necho $1 >>/tmp/called\n' >/tmp/note
        - chmod +x /tmp/note
  - reconfigure: { postgresql.callbacks.on_restart: /tmp/note dynamic }
  - after: 3s
    restart-server: node2
  - exec: { on: node2, run: cat /tmp/called, result: dynamic }
    within: 10s
  - exec:
      on: node2
      run:
        - "echo 'postgresql: { callbacks: { on_restart: /tmp/note file } }' >/run/ordeal/patroni/z.yml"
        - kill -HUP $(agent-pid)
  - after: 3s
    restart-server: node2
  - exec: { on: node2, run: xargs </tmp/called, result: dynamic file }
    within: 10s
promises:
  leader-changes: { exactly: 0 }
