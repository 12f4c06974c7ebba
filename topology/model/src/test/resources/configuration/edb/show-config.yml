failsafe_mode: true
loop_wait: 5
maximum_lag_on_failover: 33554432
pause: false
postgresql:
  parameters:
    max_connections: 300
    synchronous_commit: remote_apply
    work_mem: null
  use_slots: false
retry_timeout: 5
synchronous_mode: 'on'
synchronous_mode_strict: 'on'
ttl: 20
