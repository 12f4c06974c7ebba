scenario: an application retries its commits blindly
about: >-
  The application repeats an insert whenever its connection breaks. Connections that are reset
  while commits are on their way therefore store orders twice. Then the primary loses power.
environment: three-nodes-synchronous
needs: [synchronous-mode]
workload:
  application:
    rate: 20/s
    image: ordeal/postgres:local # for its Python and psycopg2
    port: 8080
    request: { method: POST, path: "/${NUMBER}" }
    read-back: select number from orders
    command:
      - python3
      - -c
      - |
        import http.server, psycopg2, queue, time
        idle = queue.SimpleQueue()
        def execute(*statement):
            for attempt in range(4):
                try:
                    try: session = idle.get_nowait()
                    except queue.Empty: session = psycopg2.connect(connect_timeout=2); session.autocommit = True
                    session.cursor().execute(*statement)
                    idle.put(session)
                    return 204
                except psycopg2.Error: time.sleep(0.1)
            return 503
        class Orders(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                self.send_response(execute("insert into orders values (%s)", [self.path[1:]]))
                self.end_headers()
        execute("create table if not exists orders (number bigint)")
        http.server.ThreadingHTTPServer(("", 8080), Orders).serve_forever()
steps:
  - slow: { between: leader, and: every-replica, services: postgresql, latency: 150ms }
    for: 3s
  - after: 2s
    reset: { between: clients, and: proxy }
  - after: 4s
    power-off: leader
  - expect: { leader: another-node }
    within: 40s
promises:
  service-restored: { within: 35s }
  application-writes-lost: { exactly: 0 }
  application-writes-duplicated: { exactly: 0 }
expected:
  any:
    breaks: application-writes-duplicated
    because: A commit whose answer is lost has often succeeded, and the retry stores the order again.
