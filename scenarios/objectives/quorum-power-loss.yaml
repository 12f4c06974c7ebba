objective: in quorum mode, writes are back within 8 s of the primary's power loss, and none is lost
environment: three-nodes-quorum
scenarios: [primary-loses-power]
promises:
  writes-out: { at-most: 8s, in: 95% }
  leaders-at-once: { at-most: 1 }
  acknowledged-writes-lost: { exactly: 0 }
