"""A web server for the tests. Its argument names a fault, and the path of a request what it does."""

import json
import os
import select
import signal
import sys
import time
from http.server import BaseHTTPRequestHandler, HTTPServer, ThreadingHTTPServer

FAULT = sys.argv[1]


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    is_used = False

    def parts(self):
        if "Transfer-Encoding" in self.headers:
            while size := int(self.rfile.readline(), 16):
                yield self.rfile.read(size + 2)[:-2]
            self.rfile.readline()
        for left in range(int(self.headers.get("Content-Length", 0)), 0, -65536):
            yield self.rfile.read(min(left, 65536))

    def answer(self, status, body=b"", times=1):
        self.send_response(status)
        self.send_header("Content-Length", len(body) * times)
        self.send_header("Connection", "X-Hop")
        self.send_header("X-Hop", "1")
        self.end_headers()
        for _ in range(0 if self.command == "HEAD" else times):
            self.wfile.write(body)

    def do_GET(self):
        if FAULT == "impatient" and self.is_used:
            self.close_connection = True
            return
        self.is_used = True

        if self.path == "/shout":
            print("x" * 200_000, "shouted", file=sys.stderr, flush=True)
        if self.path == "/refuse":
            self.close_connection = True
            return self.answer(413)

        size = sum(map(len, self.parts()))
        if self.path == "/ready":
            is_ready = FAULT != "unready" or os.path.exists("ready")
            self.answer(200 if is_ready else 503)
        elif self.path == "/hang" and FAULT == "hanging":
            open("hanging", "w").close()
            self.rfile.read()
        elif self.path == "/hold":
            # It answers once another connection waits to be accepted.
            open("holding", "w").close()
            select.select([server], [], [])
            self.answer(200)
        elif FAULT == "hinting":
            self.wfile.write(b"HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n")
            self.answer(404)
        elif FAULT == "garbling":
            self.wfile.write(b"HTTP/1.1 200 OK\r\nBad Name: x\r\nContent-Length: 0\r\n\r\n")
        elif FAULT == "breaking":
            self.wfile.write(b"HTTP/1.1 200 OK\r\n")
            self.close_connection = True
        elif FAULT == "failing":
            self.answer(500)
        elif FAULT == "dying" or self.path == "/die":
            os._exit(7)
        elif self.path == "/stream" or FAULT == "streaming":
            # Only the end of the connection ends this body.
            self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n")
            while True:
                self.wfile.write(b"%d\n" % os.getpid())
                time.sleep(0.05)
        elif self.path == "/large":
            self.answer(200, b"x" * 100_000, size // 100_000)
        elif self.path.startswith("/write?"):
            with open("data", "a") as data:
                data.write(f"{os.environ['SELVEDGE_VERSION']} {self.path[7:]}\n")
            self.answer(200)
        else:
            seen = {name.lower(): ", ".join(self.headers.get_all(name)) for name in self.headers}
            self.answer(200, json.dumps(dict(seen, path=self.path, size=size, pid=os.getpid())).encode())

    do_POST = do_HEAD = do_GET

    def log_message(self, *_):
        pass


def finish(*_):
    """Ends like a server with a background task, which outlasts the default time to stop."""
    time.sleep(6)
    open("finished-" + os.environ["SELVEDGE_VERSION"], "w").close()
    os._exit(0)


if FAULT == "busy":
    signal.signal(signal.SIGTERM, finish)
if FAULT == "exiting":
    sys.exit(3)
if FAULT == "stubborn":
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
Server = HTTPServer if FAULT == "single" else ThreadingHTTPServer
server = Server(("127.0.0.1", int(os.environ["PORT"])), Handler)
server.handle_error = lambda *_: None
if FAULT == "unloadable":
    server.socket.accept()
    sys.exit("no module named shop")
if FAULT == "mute":
    print("waiting for the database", flush=True)
    # It ends at last, so that a request that reaches it fails its test, and does not hang.
    time.sleep(120)
    sys.exit(1)
server.serve_forever()
