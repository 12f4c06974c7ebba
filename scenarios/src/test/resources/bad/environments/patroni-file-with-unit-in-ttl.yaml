agent: { configuration-file: patroni-with-unit-in-ttl.yml, kind: patroni }
