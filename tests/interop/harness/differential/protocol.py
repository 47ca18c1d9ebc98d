"""Kafka requests and responses as nested dicts, named as in data/wire_schema.txt.
Tagged fields are left out.
"""

import contextlib
import io
import select
import socket
import struct

from kafka.record.default_records import DefaultRecordBatchBuilder
from harness.schema import MESSAGES, NUMBERS, members

CLOSED = {'connection': 'closed'}
TIMEOUT = 30


def encode(fields, version, flexible, values):
    """A field that `values` lacks is null where it may be, and otherwise has its default."""

    def length(count, form):
        if not flexible:
            return struct.pack(form, count)
        count, out = count + 1, b''
        while count > 127:
            count, out = count >> 7, out + bytes([count & 127 | 128])
        return out + bytes([count])

    def encode_value(field, kind, value):
        if kind in NUMBERS:
            default = b'' if kind == 'uuid' else int(field.default or 0)
            return struct.pack(NUMBERS[kind], default if value is None else value)
        form = '>h' if kind == 'string' else '>i'
        if value is None and version >= field.nullable_since:
            return b'\xff' if kind == 'struct' else length(-1, form)
        if kind == 'struct':
            return b'\1' * (field.type == 'struct' and version >= field.nullable_since) + encode(
                field.fields, version, flexible, value or {}
            )
        if kind.startswith('[]'):
            return length(len(value or []), form) + b''.join(
                encode_value(field, kind[2:], item) for item in value or []
            )
        data = value.encode() if isinstance(value, str) else value or b''
        return length(len(data), form) + data

    return (
        b''.join(
            encode_value(field, field.type, values.get(field.name)) for field in members(fields, version)
        )
        + b'\0' * flexible
    )


class Decoder:
    def __init__(self, data, version, flexible):
        self.input, self.version, self.flexible = io.BytesIO(data), version, flexible

    def number(self, form):
        return struct.unpack(form, self.input.read(struct.calcsize(form)))[0]

    def varint(self):
        byte = self.number('B')
        return byte if byte < 128 else byte - 128 + 128 * self.varint()

    def skip_tags(self):
        for _ in range(self.varint() if self.flexible else 0):
            self.varint()
            self.input.read(self.varint())

    def value(self, field, kind):
        if kind in NUMBERS:
            return self.number(NUMBERS[kind])
        if kind == 'struct':
            nullable = field.type == 'struct' and self.version >= field.nullable_since
            return None if nullable and self.number('b') < 0 else self.struct(field.fields)

        length = self.varint() - 1 if self.flexible else self.number('>h' if kind == 'string' else '>i')
        if length < 0:
            return None
        if kind.startswith('[]'):
            return [self.value(field, kind[2:]) for _ in range(length)]
        return self.input.read(length).decode() if kind == 'string' else self.input.read(length)

    def struct(self, fields):
        values = {field.name: self.value(field, field.type) for field in members(fields, self.version)}
        self.skip_tags()
        return values


class Connection:
    """Requests may be pipelined. receive() returns their responses in order."""

    def __init__(self, address):
        self.socket = socket.create_connection(address, TIMEOUT)
        self.socket.setsockopt(
            socket.IPPROTO_TCP, socket.TCP_NODELAY, 1
        )  # A pipelined request must not be delayed.
        self.expected = []

    def send(self, api, version, values):
        message = MESSAGES[api + 'Request']
        flexible = version >= message.flexible
        header = struct.pack('>hhih4s', message.key, version, 1, 4, b'test') + b'\0' * flexible
        frame = header + encode(message.fields, version, flexible, values)
        self.socket.sendall(struct.pack('>i', len(frame)) + frame)
        self.expected.append((MESSAGES[api + 'Response'], version))

    def readable(self, seconds):
        return bool(select.select([self.socket], [], [], seconds)[0])

    def read(self, size):
        """Returns fewer bytes only at the end of the stream. It buffers nothing, so that readable() stays
        correct.
        """
        data = b''
        with contextlib.suppress(ConnectionError):
            while len(data) < size and (part := self.socket.recv(size - len(data))):
                data += part
        return data

    def receive(self):
        """The next response, or CLOSED."""
        if not (size := self.read(4)):
            return CLOSED
        frame = self.read(struct.unpack('>i', size)[0])
        message, version = self.expected.pop(0)
        decoder = Decoder(frame[4:], version, version >= message.flexible)
        if message.name != 'ApiVersionsResponse':
            decoder.skip_tags()
        return decoder.struct(message.fields)

    def close(self):
        self.socket.close()


def record_batch(
    count, producer_id=-1, epoch=-1, sequence=-1, transactional=False, timestamp=None, value_bytes=5
):
    builder = DefaultRecordBatchBuilder(2, 0, transactional, producer_id, epoch, sequence, 1 << 20)
    for offset in range(count):
        builder.append(offset, timestamp and timestamp + offset, b'key', b'value'.ljust(value_bytes), [])
    return bytes(builder.build())
