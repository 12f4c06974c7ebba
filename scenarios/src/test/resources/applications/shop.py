# Stores orders, floods its output, and refuses all calls for 8 s after any error of the database.
# It speaks HTTP/1.0, so it closes every connection.
import http.server, os, threading, time
import psycopg2

lock = threading.Lock()
session = None
closed_until = 0


def execute(*statement):
    global session, closed_until
    with lock:
        if time.monotonic() < closed_until:
            return 503
        try:
            session = session or psycopg2.connect(connect_timeout=2)
            session.autocommit = True
            session.cursor().execute(*statement)
            return 204
        except psycopg2.Error:
            session, closed_until = None, time.monotonic() + 8
            return 503


class Orders(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        print(("x" * 999 + "\n") * int(os.environ.get("FLOOD_KB", 100)), flush=True)
        self.send_response(execute("insert into orders values (%s)", [self.path[1:]]))
        self.end_headers()


while execute("create table if not exists orders (number bigint)") != 204:
    closed_until = 0
    time.sleep(0.5)
http.server.ThreadingHTTPServer(("", 8080), Orders).serve_forever()
