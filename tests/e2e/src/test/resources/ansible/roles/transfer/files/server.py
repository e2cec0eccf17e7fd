"""Serves the current directory and a few fixed replies on 127.0.0.1:8097, until it has been idle for five minutes."""
import sys
from http.server import HTTPServer, SimpleHTTPRequestHandler


class Handler(SimpleHTTPRequestHandler):
    def reply(self, status, body, headers):
        self.send_response(status)
        for name, value in {**headers, "Content-Length": len(body)}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):
        if self.path == "/latest":
            self.reply(302, b"", {"Location": "/app.tgz"})
        elif self.path != "/private":
            super().do_GET()
        elif self.headers["Authorization"] == "Basic YTpodW50ZXIy":
            self.reply(200, b'{"state": "running"}', {"Content-Type": "application/json", "Set-Cookie": "id=7; Path=/"})
        else:
            self.reply(401, b"", {"WWW-Authenticate": 'Basic realm="test"'})

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.reply(201, self.headers["Content-Type"].encode() + b" " + body, {"Content-Type": "text/plain"})


server = HTTPServer(("127.0.0.1", 8097), Handler)
server.timeout = 300
server.handle_timeout = sys.exit
while True:
    server.handle_request()
