"""A fake AWS emulator that receives what Firehose delivers."""

import http.server
import json
import threading
import urllib.parse


class Upstream(http.server.ThreadingHTTPServer):
    """`buckets` has a dict of objects for each bucket. `functions` has a callable for each name."""

    class Handler(http.server.BaseHTTPRequestHandler):
        protocol_version = 'HTTP/1.1'

        def respond(self, status, body=b'', headers=()):
            self.send_response(status)
            for header in ('Content-Length', len(body)), *headers:
                self.send_header(*header)
            self.end_headers()
            self.wfile.write(body)

        def do_PUT(self):
            body = self.rfile.read(int(self.headers['Content-Length']))
            _, bucket, key = urllib.parse.unquote(self.path).split('/', 2)
            if bucket == 'unreachable' and bucket not in self.server.buckets:
                self.close_connection = True
            elif bucket not in self.server.buckets:
                self.respond(404, b'<Error><Code>NoSuchBucket</Code><Message>No bucket.</Message></Error>')
            else:
                self.server.buckets[bucket][key] = body
                self.respond(200)

        def do_POST(self):
            event = json.loads(self.rfile.read(int(self.headers['Content-Length'])))
            function = self.server.functions[urllib.parse.unquote(self.path).split('/')[3].split(':')[-1]]
            try:
                self.respond(200, json.dumps(function(event)).encode())
            except ZeroDivisionError:
                self.respond(
                    200, b'{"errorMessage": "division by zero"}', [('X-Amz-Function-Error', 'Unhandled')]
                )

        def log_message(self, *_):
            pass

    def __init__(self):
        super().__init__(('127.0.0.1', 0), self.Handler)
        self.buckets, self.functions, self.url = {}, {}, f'http://127.0.0.1:{self.server_port}'
        threading.Thread(target=self.serve_forever, daemon=True).start()
