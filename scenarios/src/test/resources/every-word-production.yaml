# The words that exclude a haproxy.cfg of the user's.
proxy:
  count: 2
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
storage: block # memory
data: { file: dump.sql, cache: on } # size
