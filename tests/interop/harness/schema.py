"""Encodes any Kafka request and decodes its response from data/wire_schema.txt, for tests that cover every
API and version.
"""

import collections
import io
import pathlib
import re
import struct

Message = collections.namedtuple('Message', 'name key flexible fields')
Field = collections.namedtuple('Field', 'name type versions tagged nullable_since default fields')
NUMBERS = {
    'bool': '>?',
    'int8': '>b',
    'int16': '>h',
    'uint16': '>H',
    'int32': '>i',
    'int64': '>q',
    'float64': '>d',
    'uuid': '16s',
}
MAX_VERSION = 100


def read_schema():
    messages, parents = {}, []
    for line in (
        (pathlib.Path(__file__).resolve().parents[2] / 'data/wire_schema.txt').read_text().splitlines()
    ):
        if head := re.match(r'(\w+)(?: key (\d+))? versions \S+(?: flexible (\d+))?', line):
            messages[head[1]] = Message(head[1], int(head[2] or -1), int(head[3] or MAX_VERSION), [])
            parents = [messages[head[1]].fields]
        elif match := re.match(
            r'( +)(\w+): (\S+)(?: (\d+)(?:\+|-(\d+)))?( tag \d+)?( null(?: (\d+)\+)?)?[^=]*(?:= (.*))?', line
        ):
            field = Field(
                match[2],
                match[3],
                range(int(match[4] or 0), int(match[5] or MAX_VERSION) + 1),
                bool(match[6]),
                int(match[8] or 0) if match[7] else MAX_VERSION,
                match[9],
                [],
            )
            del parents[len(match[1]) // 2 :]
            parents[-1].append(field)
            parents.append(field.fields)

    return messages


MESSAGES = read_schema()


def members(fields, version):
    return [field for field in fields if version in field.versions and not field.tagged]


def encode(api, version, values):
    """Encodes the part of a request that follows the client ID.

    `values` maps field names, at any depth, to values. By default, an array has one element and a nullable
    field is null.
    """
    message = MESSAGES[api + 'Request']
    flexible = version >= message.flexible
    tags = b'\0' if flexible else b''

    def length(count, form):
        return bytes([count + 1]) if flexible else struct.pack(form, count)

    def field_value(field, kind, value):
        if kind.startswith('[]'):
            items = value if isinstance(value, list) else [value]
            return length(len(items), '>i') + b''.join(field_value(field, kind[2:], item) for item in items)
        if kind == 'struct':
            return b'\1' * (field.type == kind and version >= field.nullable_since) + struct_value(
                field.fields
            )
        if kind in NUMBERS:
            return struct.pack(
                NUMBERS[kind],
                value or b'' if kind == 'uuid' else int(field.default or 0) if value is None else value,
            )
        text = (value or '').encode()
        return length(len(text), '>h' if kind == 'string' else '>i') + text

    def member(field):
        if version < field.nullable_since or values.get(field.name) is not None:
            return field_value(field, field.type, values.get(field.name))
        return b'\xff' if field.type == 'struct' else length(-1, '>h' if field.type == 'string' else '>i')

    def struct_value(fields):
        return b''.join(map(member, members(fields, version))) + tags

    return tags + struct_value(message.fields)


def decode(api, version, response):
    """Returns (name, value) for every primitive field, in order.
    `response` starts after the correlation ID.
    """
    message, rest = MESSAGES[api + 'Response'], io.BytesIO(response)
    flexible = version >= message.flexible

    def number(form):
        return struct.unpack(form, rest.read(struct.calcsize(form)))[0]

    def varint():
        byte = number('B')
        return byte if byte < 128 else byte - 128 + 128 * varint()

    def length(form):
        return max(0, varint() - 1 if flexible else number(form))

    def skip_tags():
        for _ in range(varint() if flexible else 0):
            varint()
            rest.read(varint())

    def field_value(field, kind):
        if kind.startswith('[]'):
            for _ in range(length('>i')):
                yield from field_value(field, kind[2:])
        elif kind != 'struct':
            yield (
                field.name,
                number(NUMBERS[kind])
                if kind in NUMBERS
                else rest.read(length('>h' if kind == 'string' else '>i')),
            )
        elif kind != field.type or version < field.nullable_since or number('b') >= 0:
            yield from struct_value(field.fields)

    def struct_value(fields):
        for field in members(fields, version):
            yield from field_value(field, field.type)
        skip_tags()

    if api != 'ApiVersions':
        skip_tags()
    found = list(struct_value(message.fields))
    assert not rest.read(), f'{api} {version} has more than its schema'
    return found
