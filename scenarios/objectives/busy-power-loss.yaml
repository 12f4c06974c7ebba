objective: on a busy database, writes are back within 20 s of the primary's power loss, and none is lost
environment:
  based-on: three-nodes-quorum
  agent: { ttl: 10s, retry-timeout: 4s }
  storage: block
  disk: 2GB
  data: { size: 100MB }
  archive: on
scenarios: [busy/primary-loses-power-while-busy]
promises:
  writes-out: { at-most: 20s, in: 90% }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
  data-intact: {}
  replicas-identical: {}
  archive-complete: {}
