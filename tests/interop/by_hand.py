"""A client made of a socket, for what no library would send; and what a secured cluster has written down about it."""
import json
import pathlib
import socket
import ssl
import struct
import subprocess
import time

import schema
from bad_input_test import request
from server import CTL

PATIENCE = 60


def owner(folder, *words, given=None):
    """What ripariumctl prints, which must not fail."""
    done = subprocess.run([CTL, '--data-dir', folder, *map(str, words)], input=given, capture_output=True, text=True, timeout=2 * PATIENCE)
    assert done.returncode == 0, f'{words}: {done.stderr}'
    return done.stdout.strip()


def first_of(bootstrap):
    host, port = bootstrap.split(',')[0].split(':')
    return host, int(port)


def until(look, what):
    """The first thing that `look` finds."""
    deadline = time.monotonic() + PATIENCE
    while not (found := look()):
        assert time.monotonic() < deadline, f'never: {what}'
    return found


def audited(folder, **wanted):
    """The first line of the audit log that has all of this."""
    def look():
        log = pathlib.Path(folder, 'audit.jsonl')
        lines = map(json.loads, log.read_text().split('\n')[:-1] if log.exists() else [])
        return next((line for line in lines if all(line.get(key) == value for key, value in wanted.items())), None)
    return until(look, wanted)


def short_text(text):
    return struct.pack('>h', len(text)) + text


class Line:
    """To the first of these brokers; by TLS when there is an `authority`, calling it `name`."""

    def __init__(self, bootstrap, authority=None, name=None, source=None):
        address = first_of(bootstrap)
        self.socket = socket.socket()
        self.socket.settimeout(PATIENCE)
        if source:
            self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            self.socket.bind(source)
        self.socket.connect(address)
        if authority:
            self.socket = ssl.create_default_context(cafile=authority).wrap_socket(self.socket, server_hostname=name or address[0])
        self.input = self.socket.makefile('rb')

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.input.close()
        self.socket.close()

    def send(self, data):
        """The body of the answer; None: the broker has hung up."""
        try:
            self.socket.sendall(data)
            size = self.input.read(4)
            return self.input.read(struct.unpack('>i', size)[0])[4:] if size else None
        except (ConnectionError, ssl.SSLError):
            return None

    def ask(self, key, version, body=b''):
        return self.send(request(key, version, 1, body))

    def told(self, api, version, field, **values):
        """Every value in the answer whose name ends with `field`; `values` as schema.encode has them."""
        answer = self.ask(schema.MESSAGES[api + 'Request'].key, version, schema.encode(api, version, values))
        assert answer is not None, f'hung up at {api} {version}'
        return [value for name, value in schema.decode(api, version, answer) if name.endswith(field)]

    def is_heard(self):
        return self.ask(18, 0) is not None

    def metadata(self):
        return self.ask(3, 1, struct.pack('>i', -1))

    def log_in(self, mechanism, *messages):
        """Whether it is served afterwards."""
        self.ask(17, 1, short_text(mechanism))
        for message in messages:
            self.ask(36, 1, struct.pack('>i', len(message)) + message)
        return self.metadata() is not None

    def log_in_plainly(self, user, password):
        return self.log_in(b'PLAIN', f'\0{user}\0{password}'.encode())
