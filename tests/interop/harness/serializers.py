"""Confluent's serializers behind one interface, with the schemas in tests/data/serializers.

write() registers the order schema of a type with its reference, and returns a framed record. read() decodes
one with a new client, which has to fetch the schemas from the registry.
"""

import base64
import json
import subprocess
import sys

from harness import registries
from harness.server import CTL, ROOT

try:
    sys.path.insert(0, str(registries.toolchain('serializers')))
except registries.Unreachable as reason:
    registries.skip_or_fail(reason)

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, json_format, message_factory

DATA = ROOT / 'tests/data/serializers'
TYPES = ('AVRO', 'JSON', 'PROTOBUF')
ORDER = {
    'id': 'đơn-1',
    'total': {'currency': 'VND', 'cents': -250},
    'tags': ['a', 'b'],
    'counts': {'lamp': 2},
    'state': 'PAID',
}
DESCRIPTORS = subprocess.check_output(
    ['protoc', '--include_imports', '-o/dev/stdout', 'shop/order.proto'], cwd=DATA
)
Order = message_factory.GetMessages(descriptor_pb2.FileDescriptorSet.FromString(DESCRIPTORS).file)[
    'shop.Order'
]


def sources(kind):
    """The schema, and its reference with the name that is also its subject. Protobuf serializers work from
    descriptors.
    """
    if kind == 'PROTOBUF':
        return {'descriptors': base64.b64encode(DESCRIPTORS).decode()}
    suffix, name = {'AVRO': ('avsc', 'shop.Money'), 'JSON': ('json', 'money.json')}[kind]
    return {
        'schema': (DATA / f'order.{suffix}').read_text(),
        'reference': (DATA / f'money.{suffix}').read_text(),
        'name': name,
    }


def schema_id(record):
    return int.from_bytes(record[1:5], 'big')


class Python:
    def __init__(self, server):
        self.url = server.ready['schema_registry']

    def client(self):
        return SchemaRegistryClient({'url': self.url})

    def write(self, kind, topic, value, conf=None, headers=None):
        client, context = self.client(), SerializationContext(topic, MessageField.VALUE, headers)
        if kind == 'PROTOBUF':
            return ProtobufSerializer(Order, client, conf)(json_format.ParseDict(value, Order()), context)
        source = sources(kind)
        client.register_schema(source['name'], Schema(source['reference'], kind))
        schema = Schema(source['schema'], kind, [SchemaReference(source['name'], source['name'], 1)])
        serializer = AvroSerializer if kind == 'AVRO' else JSONSerializer
        return serializer(schema_registry_client=client, schema_str=schema, conf=conf)(value, context)

    def registered_message(self, registered_id):
        """Returns a class for the first message of a Protobuf schema that has no references."""
        source = descriptor_pb2.FileDescriptorProto.FromString(
            base64.b64decode(self.client().get_schema(registered_id, fmt='serialized').schema_str)
        )
        source.name = f'schema{registered_id}'  # The registry gives all files one name.
        file = descriptor_pool.Default().AddSerializedFile(source.SerializeToString())
        return message_factory.GetMessageClass(next(iter(file.message_types_by_name.values())))

    def read(self, kind, topic, record, headers=None, message=Order):
        client, context = self.client(), SerializationContext(topic, MessageField.VALUE, headers)
        if kind == 'PROTOBUF':
            return json_format.MessageToDict(
                ProtobufDeserializer(message, schema_registry_client=client)(record, context)
            )
        deserializer = AvroDeserializer if kind == 'AVRO' else JSONDeserializer
        return deserializer(schema_registry_client=client, schema_str=None)(record, context)


class Program:
    """A program in peers/ that takes one job as JSON and prints the result as JSON. Records are in base64."""

    def __init__(self, server, *command, environment=None):
        self.url, self.command, self.environment = server.ready['schema_registry'], command, environment

    def run(self, kind, **job):
        job = json.dumps({'url': self.url, 'type': kind, **sources(kind), **job})
        return json.loads(subprocess.check_output([*self.command, job], env=self.environment, timeout=120))

    def write(self, kind, topic, value):
        return base64.b64decode(self.run(kind, topic=topic, value=value))

    def read(self, kind, topic, record):
        return self.run(kind, topic=topic, record=base64.b64encode(record).decode())


class Ripariumctl:
    """Riparium's own codecs. Records pass through the topic. write() uses the subject's latest schema."""

    def __init__(self, server, data_dir):
        self.config, self.data_dir = {'bootstrap.servers': server.bootstrap}, data_dir

    def run(self, *arguments, text=''):
        return subprocess.check_output(
            [CTL, *arguments, '--data-dir', self.data_dir], input=text, text=True, timeout=60
        )

    def write(self, kind, topic, value):
        message = ['--value-message', 'shop.Order'] if kind == 'PROTOBUF' else []
        self.run(
            'produce', topic, '--value-subject', f'{topic}-value', *message, text=json.dumps(value) + '\n'
        )
        with Consumer(
            {**self.config, 'group.id': topic, 'enable.auto.commit': False, 'fetch.wait.max.ms': 10}
        ) as consumer:
            _, end = consumer.get_watermark_offsets(TopicPartition(topic, 0), 30)
            consumer.assign([TopicPartition(topic, 0, end - 1)])
            return consumer.poll(30).value()

    def read(self, _kind, topic, record, headers=None):
        producer = Producer(self.config)
        producer.produce(topic, record, partition=0, headers=headers)
        assert producer.flush(30) == 0
        return json.loads(self.run('consume', topic).splitlines()[-1])

    def create_topic(self, topic):
        self.run('topic', 'create', topic, '--partitions', '1')
        return topic
