scenario: the etcd members get new addresses, one after the other
about: >-
  The node first reaches etcd through relays on loopback addresses. Then each name is pointed at
  the member itself, and its relay ends. Every name resolves to a working address at all times, so
  only an agent that keeps old addresses loses its lease.
incident: https://github.com/patroni/patroni/pull/1499
environment: { based-on: three-nodes, nodes: 1, agent: { ttl: 12s, retry-timeout: 4s } }
workload: { writes: 50/s }
settle: 40s
steps:
  - exec:
      on: node1
      user: root
      run: |
        cp /etc/hosts /tmp/hosts
        cat >/tmp/relay.py <<'PY'
        import asyncio, os, sys
        async def copy(source, sink):
            try:
                while data := await source.read(65536):
                    sink.write(data)
            finally:
                sink.close()
        async def serve(r, w):
            r2, w2 = await asyncio.open_connection(sys.argv[2], 2379)
            await asyncio.gather(copy(r, w2), copy(r2, w))
        async def main():
            await (await asyncio.start_server(serve, '127.0.2.' + sys.argv[1], 2379)).serve_forever()
        with open('/tmp/relay' + sys.argv[1], 'w') as f:
            f.write(str(os.getpid()))
        asyncio.run(main())
        PY
        for n in 1 2 3; do
          link=$(grep -w etcd$n /tmp/hosts | cut -f1)
          test -n "$link"
          setsid --fork python3 /tmp/relay.py $n $link >/dev/null 2>&1 </dev/null
        done
        sed -i 's/^hosts:.*/hosts: files/' /etc/nsswitch.conf
        sed -E 's/^\S+\s+etcd([123])$/127.0.2.\1\tetcd\1/' /tmp/hosts >/etc/hosts
  - exec: { on: node1, run: 'kill $(agent-pid); while agent-pid >/dev/null; do sleep 0.2; done; setsid --fork start-agent >/dev/null 2>&1' }
  - after: 2s
    expect: { writes: flowing }
    within: 40s
  - after: 2s
    exec:
      on: node1
      user: root
      fault: on
      run: |
        for n in 1 2 3; do
          { grep -vw etcd$n /etc/hosts; grep -w etcd$n /tmp/hosts; } >/tmp/next
          cat /tmp/next >/etc/hosts
          kill $(cat /tmp/relay$n)
          sleep 1
        done
  - wait: 14s
promises:
  leaders-at-once: { at-most: 1 }
  writes-out: { at-most: 3s }
