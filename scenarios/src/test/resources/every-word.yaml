# Every word of the scenario language, each where it may stand. It is read by a test and never
# played; where a place can hold one word only, the others stand beside it.
scenario: every word
about: Not a story that anybody would tell.
incident: https://example.org/incident
needs: quorum-mode # synchronous-mode, strict-mode, failsafe-mode, five-store-members, two-replicas, fast-failover, archive, replicated-store, reference-agent, patroni, security, pooler, block-storage, several-proxies, direct-route, real-programs
environment:
  based-on: three-nodes-synchronous
  archive: on
  data-checksums: on
  nodes: [node1, node2, node3, node4]
  replication:
    mode: quorum # asynchronous, synchronous, strict
    standbys: 1
    maximum-lag-on-failover: 1MB
  store: { kind: etcd, members: 5, image: example/etcd, timers: short, heartbeat: 50ms, election-timeout: 500ms, pre-vote: true } # default; zookeeper: tick-time, init-limit, sync-limit, min-session-timeout, max-session-timeout; consul: raft-multiplier, session-ttl-min, probe-interval, rpc-hold-timeout
  proxy:
    name: proxy
    balance: least-connections # round-robin, source
    check: http # tcp
    check-interval: 500ms
    fall: 2
    rise: 1
    shutdown-sessions: false
    maximum-lag: 64KB
    interval-while-changing: 100ms
    interval-while-down: 1s
    check-timeout: 5s
    connect-timeout: 4s
    idle-timeout: 30m
    retries: 3
    redispatch: off
    count: 1
    threads: 2
    isolation: on
    maximum-connections: 3000
    server-connections: 1000
    proxy-protocol: on
    postgresql-only: on
    connections-per-client: 90
  pooler: { mode: transaction, size: 10, restart-on-role-change: on, login-retry: 200ms, connect-timeout: 3s } # session
  security: { client-certificates: on, access-control: on, token-lifetime: 1min }
  versions: { postgresql: 16, etcd: 3.6, patroni: 4.0.7 }
  agent:
    kind: patroni # reference
    ttl: 20s
    loop-wait: 1s
    retry-timeout: 3s
    configuration: { failsafe_mode: true }
    except: { node3: reference }
    tags: { node3: { nofailover: true } }
  postgresql: { parameters: { work_mem: 8MB } }
  disk: 1GB
  storage: block # memory
  data: { file: dump.sql, cache: on } # size
workload:
  background:
    pgbench: { clients: 2, rate: 10/s, builtin: tpcb-like } # simple-update, select-only; script
    bulk-load: { rows: 10, pause: 1s }
    long-query: { lasts: 1s, pause: 1s }
    index-build: {}
    vacuum: { pause: 1s }
    checkpoint: {}
    base-backup: { rate: 1MB/s, pause: 1s }
  application:
    rate: 10/s # service instead of image
    limit: 2s
    image: shop
    command: [serve]
    variables: { URL: "${JDBC_URL}" }
    port: 8080
    ready: /health
    request: { method: POST, path: "/orders/${NUMBER}", headers: { Accept: text/plain }, body: one }
    read-back: select number from orders
  writes: 100/s
  writers: 4
  reads: 50/s
  readers: 4
  registers: 20/s
  register-keys: 5
  long-sessions: 3
  statement-limit: 2s
  reconnect: all-at-once # one-by-one
  beside-nodes: off
warm-up: 3s
offset: none # drawn
settle: 1m
missing-target: skip # inconclusive
sensors-off:
  - { sensor: proxy, target: any }
  - { sensor: server, target: node1 }
steps:
  - power-off: leader
  - start: the-powered-off
  - kill: [first-leader, any-replica]
  - kill: { member: dcs-leader }
  - kill: { agent: every-replica }
  - kill: { guardian: leader }
  - kill: { server: synchronous-standby }
  - kill: { backend-of: asynchronous-standby }
  - start: the-killed
  - stop: [dcs-follower, another-replica]
  - stop: { member: dcs-follower }
  - stop: { agent: any-replica }
  - stop: { server: any-replica }
  - start: the-stopped
  - restart: { member: dcs-minority, down-for: 2s }
  - restart: { agent: leader, down-for: 2s }
  - pause: dcs-majority
  - pause: { member: dcs-follower }
  - pause: { agent: leader }
  - pause: { guardian: node3 }
  - pause: { server: any-replica }
  - pause: { postmaster: leader }
  - pause: { replay: any-replica }
  - pause: { checkpointer: leader }
  - disturb-calls: { node: leader, share: 10% }
  - disturb-calls: { node: leader, share: 100%, only: starts } # promotions
  - resume: the-paused
  - cut: { between: every-node, and: every-dcs-member, services: [dcs, dcs-peers], by: silence }
    for: 5s
  - cut: { from: proxy, to: leader, services: rest, by: stall }
  - cut: { between: clients, and: proxy, services: proxy, by: refusal }
  - heal: the-cut
  - slow: { between: leader, and: everything-else, services: postgresql, latency: 50ms, jitter: 5ms }
  - slow: { from: leader, to: any-replica, latency: 50ms }
  - heal: the-slowed
  - throttle: { between: leader, and: any-replica, services: postgresql, at-most: 64KB/s }
  - throttle: { from: leader, to: any-replica, at-most: 64KB/s }
  - heal: the-throttled
  - reset: { between: clients, and: proxy, services: proxy }
  - reset: { from: clients, to: proxy }
  - slice: { between: leader, and: any-replica, services: postgresql, average-bytes: 10, pause: 1ms }
  - slice: { from: leader, to: any-replica, average-bytes: 10, pause: 1ms }
  - heal: the-sliced
  - fill-disk: leader
  - heal: the-filled-disk
  - slow-disk: { node: leader, fsync: 20ms }
  - slow-disk: { member: dcs-leader, fsync: 20ms }
  - heal: the-slowed-disk
  - skew: { node: leader, offset: -2h }
  - heal: the-skewed
  - promote-server: any-replica
  - revoke-lease: leader
  - delete-keys: all
  - delete-keys: leader
  - delete-keys: members
  - delete-keys: config
  - delete-keys: initialize
  - delete-keys: failover
  - delete-keys: history
  - delete-keys: timeline
  - delete-keys: status
  - delete-keys: sync
  - delete-keys: failsafe
  - write-key: { key: status, value: "{" }
  - store-snapshot: take
  - store-snapshot: restore
  - expire-certificate: { member: leader, in: 5s }
  - rotate-certificate: every-node
  - revoke-access: leader
  - heal: everything
  - after: 1s..2s
    switchover: { to: any-replica }
  - failover: { to: node2 }
    background: on
  - reconfigure: { loop_wait: 2 }
  - restart-server: any-replica
  - schedule: { restart-server: any-replica, in: 5s }
  - schedule: { switchover: { to: any-replica }, in: 1h }
  - reinitialize: any-replica
  - replace-agent: { on: any-replica, by: reference } # patroni
  - maintenance: on
  - maintenance: off
  - blind: { sensor: commit, target: node2 }
  - blind: { sensor: agent }
  - blind: { sensor: leader-key }
  - blind: { sensor: store }
  - expect: { leader: another-node }
    within: 40s
  - expect: { leader: the-same-node }
    within: 40s
  - expect: { leader: nobody }
    within: 40s
  - expect: { writes: flowing }
    within: 10s
  - expect: { writes: stopped }
    within: 10s
  - expect: { streaming: 3 }
    within: 10s
  - await: { leader: another-node }
    within: 5s
  - remember: { old: leader }
  - limit-cpu: { member: leader, to: 10% }
  - limit-memory: { member: leader, spare: 64MB }
  - cut-dns: leader
  - foreign-receiver: { node: leader, name: node2, kind: physical } # logical
  - change-address: leader
  - configure-agent: { node: leader, settings: { tags: { nosync: true } } }
  - hang-disk: leader
  - fail-disk: dcs-leader
  - wipe: $old
  - start: the-wiped
  - cut-archive: { node: leader, by: stall } # refusal
  - slow-archive: { node: leader, latency: 1s }
  - sql: { on: leader, database: postgres, run: select 1, undo: select 2, limit: 5s, result: "1", status: 0, fault: on }
  - exec: { on: leader, user: root, run: [date, date], undo: date, limit: 5s, result: today, status: 0, fault: off }
  - wait: 1s
first-leader: node2
promises:
  service-restored: { within: 10s, share: 99% }
  reads-stale: { at-most: 5s }
  writes-refused: { at-most: 0 } # or exactly: 0
  application-writes-lost: { at-least: 0, at-most: 100 } # or exactly: 0
  application-writes-duplicated: { exactly: 0 }
  writes-out: { at-most: 30s, after-leading: 2s }
  leaders-at-once: { at-most: 1 }
  writes-misrouted: { at-most: 0 } # or exactly: 0
  reads-misrouted: { at-most: 0 }
  reads-balanced: { within: 10% }
  old-sessions-closed: { within: 3s }
  acknowledged-writes-lost: { at-least: 0, at-most: 100 } # or exactly: 0
  timelines-lost: { at-most: 0, lasting: 6s } # or exactly: 0
  registers-linearizable: { limit: 30s, unacknowledged-reads: ignored } # judged
  replica-reads-never-go-back: {}
  availability: { at-least: 99.5% }
  false-failovers: { at-most: 0 }
  leader-changes: { at-most: 1 }
  every-node-streams-again: { within: 60s }
  reads-distributed: { by: source } # round-robin, least-connections
  unauthorized-clients-refused: {}
  traffic-filtered: { connections-per-client: 90 }
  proxy-isolated: {}
  data-intact: {}
  replicas-identical: {}
  archive-complete: {}
  leader-when-possible: { within: 30s }
allow: [split-brain, lost-writes]
expected:
  patroni:
    breaks: [writes-out, story]
    may-break: false-failovers
    inconclusive: leaders-at-once
    because: Nobody plays it.
