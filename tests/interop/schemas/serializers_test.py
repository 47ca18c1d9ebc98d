"""The Avro, JSON Schema and Protobuf serializers of the current confluent-kafka against the
schema registry.
"""

import unittest

from harness import serializers
from harness.serializers import DATA, ORDER, TYPES, schema_id
from harness.server import serve

from confluent_kafka.schema_registry import (
    Schema,
    SchemaReference,
    SchemaRegistryError,
    header_schema_id_serializer,
)
from confluent_kafka.serialization import SerializationError


class Serializers(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls, '--preset', 'single', '--schema-registry')
        cls.python = serializers.Python(cls.server)
        cls.ctl = serializers.Ripariumctl(cls.server, cls.data_dir)

    def test_records_with_references_round_trip(self):
        for kind in TYPES:
            with self.subTest(kind):
                record = self.python.write(kind, kind, ORDER)
                self.assertEqual(self.python.read(kind, kind, record), ORDER)
                self.assertTrue(self.python.client().get_schema(schema_id(record)).references)
                for latest in False, True:
                    conf = {'auto.register.schemas': False, 'use.latest.version': latest}
                    self.assertEqual(self.python.write(kind, kind, ORDER, conf), record)

    def test_ripariumctl_and_python_read_each_other(self):
        for kind in TYPES:
            with self.subTest(kind):
                topic = self.ctl.create_topic(f'ctl-{kind}')
                self.assertEqual(self.ctl.read(kind, topic, self.python.write(kind, topic, ORDER)), ORDER)
                self.assertEqual(self.python.read(kind, topic, self.ctl.write(kind, topic, ORDER)), ORDER)

    def test_a_normalised_schema_is_found_by_the_guid_in_a_header(self):
        conf = {'schema.id.serializer': header_schema_id_serializer, 'normalize.schemas': True}
        for kind in TYPES:
            with self.subTest(kind):
                topic, headers = self.ctl.create_topic(f'header-{kind}'), []
                record = self.python.write(kind, topic, ORDER, conf, headers)
                self.assertEqual([name for name, _ in headers], ['__value_schema_id'])
                self.assertEqual(self.python.read(kind, topic, record, headers), ORDER)
                self.assertEqual(self.ctl.read(kind, topic, record, headers), ORDER)

    def test_a_serializer_finds_the_proto_file_that_was_registered_as_text(self):
        client, money = self.python.client(), 'shop/money.proto'
        client.register_schema(money, Schema((DATA / money).read_text(), 'PROTOBUF'))
        order = Schema(
            (DATA / 'shop/order.proto').read_text(), 'PROTOBUF', [SchemaReference(money, money, 1)]
        )
        registered = client.register_schema('text-value', order)
        self.assertEqual(
            schema_id(self.python.write('PROTOBUF', 'text', ORDER, {'auto.register.schemas': False})),
            registered,
        )

    def test_the_json_deserializer_validates_with_the_reference(self):
        header = self.python.write('JSON', 'invalid', ORDER)[:5]
        with self.assertRaisesRegex(SerializationError, 'cents'):
            self.python.read('JSON', 'invalid', header + b'{"total": {}}')

    def test_a_serializer_with_an_incompatible_schema_fails(self):
        for kind, text in zip(TYPES, ('"int"', '{"type": "integer"}', 'syntax = "proto3"; message Other {}')):
            with self.subTest(kind):
                self.python.client().register_schema(f'taken-{kind}-value', Schema(text, kind))
                with self.assertRaisesRegex(SchemaRegistryError, 'version 1') as caught:
                    self.python.write(kind, f'taken-{kind}', ORDER)
                self.assertEqual(caught.exception.http_status_code, 409)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
