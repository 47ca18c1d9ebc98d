"""Lambda's Runtime API for one process. See https://docs.aws.amazon.com/lambda/latest/dg/runtimes-api.html."""

import contextlib
import dataclasses
import http.client
import http.server
import json
import socket
import socketserver
import threading
import time
from typing import Any

from riparium_aws.ports import is_connected_from_session

PREFIX = '/2018-06-01/runtime'
MAX_RESPONSE_BYTES = 6_291_556
INIT_SECONDS = 10  # After this time, Lambda gives the initialization the function's timeout too.


@dataclasses.dataclass(frozen=True)
class Invocation:
    request_id: str
    arn: str
    trace_id: str
    event: bytes
    timeout_seconds: int


@dataclasses.dataclass
class Outcome:
    payload: bytes
    failed: bool
    log: str = ''


def failure(error_type: str, message: str) -> Outcome:
    """An error that the runtime has not reported, and so has not logged."""
    payload = json.dumps({'errorType': error_type, 'errorMessage': message}).encode()
    return Outcome(payload, failed=True, log=f'{error_type}: {message}')


class RuntimeApi(socketserver.ThreadingTCPServer):
    """Serves one invocation at a time. It succeeds only by a complete response with its request ID.

    An invocation ends when the runtime asks for the next one, exits or times out. So its log is complete,
    and a runtime that exits after an error is never given another event.
    """

    daemon_threads = True

    def __init__(self) -> None:
        super().__init__(('127.0.0.1', 0), RequestHandler)
        self.changed = threading.Condition()  # Guards the members below.
        self.is_ready = False  # Whether the runtime waits for an invocation.
        self.invocation: Invocation | None = None
        self.outcome: Outcome | None = None
        self.exit_error: Outcome | None = None
        self.session_id = 0

    def serve(self, session_id: int) -> None:
        """Accepts only the processes of this POSIX session, so no other can take or answer an invocation."""
        self.session_id = session_id
        threading.Thread(target=self.serve_forever, args=(None,), daemon=True).start()

    def verify_request(self, _request: object, client: Any) -> bool:
        return is_connected_from_session(self.session_id, client[1], self.server_address[1])

    def invoke(self, invocation: Invocation) -> Outcome:
        seconds = invocation.timeout_seconds
        with self.changed:
            self.changed.wait_for(lambda: self.is_ready or self.exit_error, INIT_SECONDS + seconds)
            if self.is_ready:
                self.invocation, self.outcome, self.is_ready = invocation, None, False
                self.changed.notify_all()
                self.changed.wait_for(lambda: self.is_ready or self.exit_error, seconds)

            outcome = self.outcome or self.exit_error
            self.invocation = self.outcome = None
        return outcome or failure('Sandbox.Timedout', f'Task timed out after {seconds:.2f} seconds')

    def next_invocation(self) -> Invocation | None:
        """Repeats an invocation that has no outcome yet. Returns None once the runtime has ended."""
        with self.changed:
            if not self.exit_error and (self.outcome or not self.invocation):
                self.is_ready = True
                self.changed.notify_all()
                self.changed.wait_for(lambda: not self.is_ready)
            return None if self.exit_error else self.invocation

    def complete(self, request_id: str, outcome: Outcome) -> bool:
        with self.changed:
            if self.outcome or not self.invocation or self.invocation.request_id != request_id:
                return False
            self.outcome = outcome
            return True

    def end(self, error: Outcome) -> None:
        """Records that the runtime can serve no more invocations. The first cause is kept."""
        with self.changed:
            self.exit_error, self.is_ready = self.exit_error or error, False
            self.changed.notify_all()

    def close(self) -> None:
        if self.session_id:
            self.socket.shutdown(socket.SHUT_RDWR)  # Wakes serve_forever().
            self.shutdown()
        self.server_close()


class RequestHandler(http.server.BaseHTTPRequestHandler):
    server: RuntimeApi
    protocol_version = 'HTTP/1.1'
    disable_nagle_algorithm = True

    def handle(self) -> None:
        with contextlib.suppress(ConnectionError, ValueError):  # The request was cut off or malformed.
            super().handle()

    def do_GET(self) -> None:
        invocation = self.server.next_invocation() if self.path == f'{PREFIX}/invocation/next' else None
        if not invocation:
            return self.respond(404)

        headers = {
            'Lambda-Runtime-Aws-Request-Id': invocation.request_id,
            'Lambda-Runtime-Deadline-Ms': str(int((time.time() + invocation.timeout_seconds) * 1000)),
            'Lambda-Runtime-Invoked-Function-Arn': invocation.arn,
            'Lambda-Runtime-Trace-Id': invocation.trace_id,
        }
        self.respond(200, invocation.event, **headers)

    def do_POST(self) -> None:
        outcome = self.read_outcome()
        match self.path.removeprefix(PREFIX).split('/')[1:]:
            case ['init', 'error']:
                self.server.end(outcome)
                self.respond(202)
            case ['invocation', request_id, 'response' | 'error']:
                self.respond(202 if self.server.complete(request_id, outcome) else 400)
            case _:
                self.respond(404)

    def read_outcome(self) -> Outcome:
        body = bytearray()
        if self.headers.get('Transfer-Encoding', '').lower() != 'chunked':
            self.read_into(body, int(self.headers.get('Content-Length', 0)))
        else:
            while size := int(self.rfile.readline(100), 16):
                self.read_into(body, size)
                self.rfile.readline(2)
            trailers = http.client.parse_headers(self.rfile)
            if error_type := trailers['Lambda-Runtime-Function-Error-Type']:
                return failure(error_type, 'The function failed while it streamed its response.')

        if len(body) > MAX_RESPONSE_BYTES:
            return failure(
                'Function.ResponseSizeTooLarge', f'The response exceeds {MAX_RESPONSE_BYTES} bytes.'
            )
        return Outcome(bytes(body), failed=self.path.endswith('/error'))

    def read_into(self, body: bytearray, size: int) -> None:
        """Discards what follows once the body is too large."""
        while size > 0:
            part = self.rfile.read(min(size, MAX_RESPONSE_BYTES))
            if not part:
                raise ConnectionAbortedError
            if len(body) <= MAX_RESPONSE_BYTES:
                body += part
            size -= len(part)

    def respond(self, status: int, body: bytes = b'{}', **headers: str) -> None:
        headers |= {'Content-Type': 'application/json', 'Content-Length': str(len(body))}
        self.send_response_only(status)
        for name, value in headers.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)
