"""Any request of Kafka's in any version, and its answer, by data/wire_schema.txt: for tests that have to ask them all."""
import collections
import io
import pathlib
import re
import struct

Message = collections.namedtuple('Message', 'name key flexible fields')
Field = collections.namedtuple('Field', 'name type versions tagged nullable_since default fields')
NUMBERS = {'bool': '>?', 'int8': '>b', 'int16': '>h', 'uint16': '>H', 'int32': '>i', 'int64': '>q', 'float64': '>d', 'uuid': '16s'}
EVER = 100


def read_schema():
    messages, parents = {}, []
    for line in (pathlib.Path(__file__).parent.parent / 'data/wire_schema.txt').read_text().splitlines():
        if head := re.match(r'(\w+)(?: key (\d+))? versions \S+(?: flexible (\d+))?', line):
            messages[head[1]] = Message(head[1], int(head[2] or -1), int(head[3] or EVER), [])
            parents = [messages[head[1]].fields]
        elif it := re.match(r'( +)(\w+): (\S+)(?: (\d+)(?:\+|-(\d+)))?( tag \d+)?( null(?: (\d+)\+)?)?[^=]*(?:= (.*))?', line):
            field = Field(it[2], it[3], range(int(it[4] or 0), int(it[5] or EVER) + 1), bool(it[6]), int(it[8] or 0) if it[7] else EVER, it[9], [])
            del parents[len(it[1]) // 2:]
            parents[-1].append(field)
            parents.append(field.fields)
    return messages


MESSAGES = read_schema()


def members(fields, version):
    return [field for field in fields if version in field.versions and not field.tagged]


def encode(api, version, values):
    """Behind the client's id. `values`: by the name of a field, wherever it stands; unless it is given, a list has one element
    and what may be null is."""
    message = MESSAGES[api + 'Request']
    flexible = version >= message.flexible
    tags = b'\0' if flexible else b''

    def length(count, form):
        return bytes([count + 1]) if flexible else struct.pack(form, count)

    def one(field, kind, value):
        if kind.startswith('[]'):
            items = value if isinstance(value, list) else [value]
            return length(len(items), '>i') + b''.join(one(field, kind[2:], item) for item in items)
        if kind == 'struct':
            return whole(field.fields)
        if kind in NUMBERS:
            return struct.pack(NUMBERS[kind], value or b'' if kind == 'uuid' else int(field.default or 0) if value is None else value)
        text = (value or '').encode()
        return length(len(text), '>h' if kind == 'string' else '>i') + text

    def member(field):
        if version < field.nullable_since or values.get(field.name) is not None:
            return one(field, field.type, values.get(field.name))
        return b'\xff' if field.type == 'struct' else length(-1, '>h' if field.type == 'string' else '>i')

    def whole(fields):
        return b''.join(map(member, members(fields, version))) + tags

    return tags + whole(message.fields)


def decode(api, version, answer):
    """(name, value) of every plain field, in their order. `answer`: behind the correlation id."""
    message, rest = MESSAGES[api + 'Response'], io.BytesIO(answer)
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

    def one(field, kind):
        if kind.startswith('[]'):
            for _ in range(length('>i')):
                yield from one(field, kind[2:])
        elif kind != 'struct':
            yield field.name, number(NUMBERS[kind]) if kind in NUMBERS else rest.read(length('>h' if kind == 'string' else '>i'))
        elif kind != field.type or version < field.nullable_since or number('b') >= 0:
            yield from whole(field.fields)

    def whole(fields):
        for field in members(fields, version):
            yield from one(field, field.type)
        skip_tags()

    if api != 'ApiVersions':
        skip_tags()
    found = list(whole(message.fields))
    assert not rest.read(), f'{api} {version} has more than its schema'
    return found
