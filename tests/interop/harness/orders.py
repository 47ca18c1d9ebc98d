"""Generates orders, and writes them to topics as JSON, Avro and Protobuf without any of Riparium's encoders.

An order has null for `note` and `reason` where it lacks them. Its Protobuf form then has no such field.
"""

import datetime
import json
import random
import struct

import confluent_kafka
from harness import copying

FORMATS = ('json', 'avro', 'protobuf')
COUNTRIES = ('BR', 'BR', 'BR', 'DE', 'DE', 'VN', 'VN', 'US', 'IN', 'JP', 'FR', 'CÔTE')
STATUSES = ('paid',) * 6 + ('shipped',) * 3 + ('failed',)
REASONS = ('timeout', 'out of stock', 'card "declined"')


def avro_record(name, **fields):
    return {
        'type': 'record',
        'name': name,
        'fields': [{'name': key, 'type': it} for key, it in fields.items()],
    }


AVRO_SCHEMA = avro_record(
    'Order',
    order_id='long',
    created='string',
    customer=avro_record('Customer', email='string', country='string'),
    items={'type': 'array', 'items': avro_record('Item', sku='string', n='int')},
    total='double',
    status='string',
    reason=['null', 'string'],
    note=['null', 'string'],
)
PROTOBUF_SCHEMA = """syntax = "proto3";
message Order {
  message Customer { string email = 1; string country = 2; }
  message Item { string sku = 1; int32 n = 2; }
  int64 order_id = 1;
  string created = 2;
  Customer customer = 3;
  repeated Item items = 4;
  double total = 5;
  string status = 6;
  optional string reason = 7;
  optional string note = 8;
}"""


def generate(count, first_ms, last_ms, seed, first_id=1):
    """Yields (timestamp, key, order). The timestamps rise, apart from a jitter."""
    rng = random.Random(seed)
    for number in range(count):
        customer = int(rng.paretovariate(0.3)) % 20_000
        status = rng.choice(STATUSES)
        timestamp = first_ms + (last_ms - first_ms) * number // count + rng.randrange(5000)
        created = datetime.datetime.fromtimestamp(timestamp / 1000, datetime.UTC)
        yield (
            timestamp,
            f'customer-{customer:04}',
            {
                'order_id': first_id + number,
                'created': created.isoformat(timespec='milliseconds'),
                'customer': {
                    'email': f'customer.{customer}@mail.example.com',
                    'country': rng.choice(COUNTRIES),
                },
                'items': [
                    {'sku': f'R-{rng.randrange(40)}', 'n': rng.randint(1, 5)} for _ in range(rng.randrange(4))
                ],
                'total': rng.randrange(-500, 20_000) / 100,
                'status': status,
                'reason': rng.choice(REASONS) if status == 'failed' else None,
                'note': rng.choice(('gift', 'ring twice', '', None)),
            },
        )


def varint(number):
    encoded = bytearray()
    while number > 0x7F:
        encoded.append(number & 0x7F | 0x80)
        number >>= 7
    return bytes(encoded) + bytes([number])


def as_json(order):
    return json.dumps(order, separators=(',', ':'), ensure_ascii=False).encode()


def as_avro(order):
    def long(number):
        return varint(number << 1 ^ number >> 63)

    def text(value):
        return long(len(value.encode())) + value.encode()

    items = b''.join(text(item['sku']) + long(item['n']) for item in order['items'])
    return b''.join(
        (
            long(order['order_id']),
            *map(text, (order['created'], *order['customer'].values())),
            (long(len(order['items'])) + items if items else b'') + long(0),
            struct.pack('<d', order['total']),
            text(order['status']),
            *(long(0) if order[it] is None else long(1) + text(order[it]) for it in ('reason', 'note')),
        )
    )


def as_protobuf(order):
    def message(*values):
        parts = []
        for number, value in enumerate(values, 1):
            for element in value if isinstance(value, list) else [value]:
                if isinstance(element, int):
                    parts.append(bytes([number << 3]) + varint(element))
                elif isinstance(element, float):
                    parts.append(bytes([number << 3 | 1]) + struct.pack('<d', element))
                elif element is not None:
                    data = element.encode() if isinstance(element, str) else element
                    parts.append(bytes([number << 3 | 2]) + varint(len(data)) + data)
        return b''.join(parts)

    items = [message(*item.values()) for item in order['items']]
    fields = {**order, 'customer': message(*order['customer'].values()), 'items': items}
    return b'\0' + message(*fields.values())  # The first message of the schema.


def encoder(server, topic, kind):
    """Registers the schema of the format, and returns a function from an order to a record's value."""
    if kind == 'json':
        return as_json

    schema, encode = (json.dumps(AVRO_SCHEMA), as_avro) if kind == 'avro' else (PROTOBUF_SCHEMA, as_protobuf)
    registered = server.ctl(
        'schema', 'register', f'{topic}-value', '-', '--type', kind, '-o', 'json', stdin=schema
    )
    frame = b'\0' + json.loads(registered)['id'].to_bytes(4, 'big')
    return lambda order: frame + encode(order)


def write(server, topic, records, kind='json', partitions=6):
    """Creates the topic, which keeps its records whatever their age. An order can also be given as bytes."""
    server.ctl('topic', 'create', f'{topic}:{partitions}', '--config', 'retention.ms=-1')
    encode = encoder(server, topic, kind)

    producer = confluent_kafka.Producer({'bootstrap.servers': server.bootstrap, 'linger.ms': 50})
    for timestamp, key, order in records:
        value = encode(order) if isinstance(order, dict) else order
        copying.produce(producer, topic, key=key, value=value, timestamp=timestamp)
    assert producer.flush(600) == 0
