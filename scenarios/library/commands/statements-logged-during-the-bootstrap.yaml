scenario: the server logs all DDL while the agent creates its roles
about: The log must show the statements of clients, but none with a password of the agent.
environment:
  based-on: three-nodes
  nodes: 1
  store: { members: 1 }
  postgresql:
    parameters: { log_statement: ddl, logging_collector: on, log_directory: /tmp/server-log }
workload: { writes: 10/s }
steps:
  - exec: { on: node1, run: grep -qri 'create table' /tmp/server-log }
    within: 10s
  - exec: { on: node1, run: "grep -r 'LOGIN REPLICATION PASSWORD' /tmp/server-log | wc -l", result: '0' }
promises:
  leader-changes: { exactly: 0 }
