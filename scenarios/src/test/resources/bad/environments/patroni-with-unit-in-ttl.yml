scope: main
bootstrap:
  dcs:
    ttl: 15s
