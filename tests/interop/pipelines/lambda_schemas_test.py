"""Lambda event source mappings with Glue Schema Registry and with Confluent-compatible registries."""

import base64
import http.server
import json
import threading
import unittest
import urllib.request
import uuid
import zlib

import confluent_kafka

from harness import aws
from harness.lambda_case import PROVISIONED, TRUST, MappingTest, create_cluster, records_of
from harness.lambda_schemas import config, received
from harness.raw_client import TIMEOUT
from harness.server import Folder, Server

DEFINITIONS = {
    'AVRO': '{"type": "record", "name": "Order", "fields": [{"name": "total", "type": "int"}]}',
    'PROTOBUF': 'syntax = "proto3"; message Order { int32 total = 1; }',
    'JSON': '{"type": "object", "required": ["total"]}',
}
SEVEN = {'AVRO': b'\x0e', 'PROTOBUF': b'\x00\x08\x07', 'JSON': b'{"total":7}'}
ONLY_SEVEN = {'Filters': [{'Pattern': '{"value": {"total": [7]}}'}]}


class Schemas(MappingTest):
    @classmethod
    def setUpClass(cls):
        aws.serve(cls)
        cls.arn = create_cluster(cls.account, 'shop', **aws.PLAIN)
        cls.brokers, glue = cls.account.brokers(cls.arn), cls.account.client('glue')
        cls.registry = glue.create_registry(RegistryName='shop')['RegistryArn']
        cls.ids = {
            kind: glue.create_schema(
                RegistryId={'RegistryName': 'shop'}, SchemaName=kind, DataFormat=kind, SchemaDefinition=text
            )['SchemaVersionId']
            for kind, text in DEFINITIONS.items()
        }
        cls.ids['foreign'] = glue.create_schema(
            SchemaName='a', DataFormat='AVRO', SchemaDefinition=DEFINITIONS['AVRO']
        )['SchemaVersionId']

    def frame(self, kind, body, compressed=False):
        return (
            (b'\3\5' if compressed else b'\3\0')
            + uuid.UUID(self.ids[kind]).bytes
            + (zlib.compress(body) if compressed else body)
        )

    def create_with(self, registry, **more):
        self.create(
            AmazonManagedKafkaEventSourceConfig={
                'ConsumerGroupId': self.name,
                'SchemaRegistryConfig': registry,
            },
            **PROVISIONED,
            **more,
        )

    def destination(self):
        self.create_topic(f'{self.name}-dlq')
        return {'OnFailure': {'Destination': f'kafka://{self.name}-dlq'}}

    def test_keys_and_values_arrive_as_json(self):
        handler, registry = self.handler(), config(self.registry, attributes=('KEY', 'VALUE'))
        self.produce(*(self.frame(*item) for item in SEVEN.items()), None, key=self.frame('AVRO', b'\2'))
        self.create_with(registry)
        self.assertEqual(self.get()['AmazonManagedKafkaEventSourceConfig']['SchemaRegistryConfig'], registry)
        *records, tombstone = received(handler, 4)
        for kind, record in zip(SEVEN, records):
            self.assertEqual(
                [json.loads(base64.b64decode(record[part])) for part in ('key', 'value')],
                [{'total': 1}, {'total': 7}],
            )
            self.assertEqual(
                record['valueSchemaMetadata'], {'dataFormat': 'JSON', 'schemaId': self.ids[kind]}
            )
        self.assertEqual(
            (tombstone.get('value'), tombstone['keySchemaMetadata']['schemaId']), (None, self.ids['AVRO'])
        )

    def test_source_records_are_filtered_by_their_decoded_values(self):
        handler = self.handler()
        self.produce(
            self.frame('AVRO', b'\2'),
            *(self.frame(*item, compressed) for compressed in (False, True) for item in SEVEN.items()),
            key='plain',
        )
        self.create_with(config(self.registry, 'SOURCE'), FilterCriteria=ONLY_SEVEN)
        self.assertEqual(
            [
                (it['valueSchemaMetadata']['dataFormat'], base64.b64decode(it['value']))
                for it in received(handler, 6)
            ],
            [*SEVEN.items()] * 2,
        )

    def test_invalid_records_wait_for_a_destination(self):
        handler, good = self.handler(), self.frame('AVRO', b'\2')
        invalid = [
            b'plain',
            self.frame('AVRO', b'\x80'),
            self.frame('JSON', b'{}'),
            self.frame('foreign', b'\2'),
        ]
        self.produce(good, *invalid, good)

        self.create_with(config(self.registry))
        self.await_problem("is not in Glue's wire format")
        self.await_commit(1)

        self.client.update_event_source_mapping(UUID=self.uuid, DestinationConfig=self.destination())
        self.assertEqual([record['offset'] for record in received(handler, 2)], [0, 5])

        consumer = self.consumer()
        consumer.assign([confluent_kafka.TopicPartition(f'{self.name}-dlq', 0, 0)])
        for value in invalid:
            failure = json.loads(consumer.poll(TIMEOUT).value())
            self.assertEqual(failure['requestContext']['condition'], 'SchemaValidationFailed')
            self.assertEqual(
                [base64.b64decode(it['value']) for it in records_of(json.loads(failure['payload']))], [value]
            )

    def test_the_role_needs_access_to_glue(self):
        iam = self.account.client('iam')
        role = iam.create_role(RoleName='reader', AssumeRolePolicyDocument=TRUST)['Role']['Arn']
        iam.attach_role_policy(
            RoleName='reader', PolicyArn='arn:aws:iam::aws:policy/service-role/AWSLambdaMSKExecutionRole'
        )
        handler = self.handler(lambda event: (200, ''), '--role', role)
        self.produce(self.frame('AVRO', b'\2'))
        self.create_with(config(self.registry))
        self.await_problem('glue:GetRegistry')
        iam.attach_role_policy(
            RoleName='reader', PolicyArn='arn:aws:iam::aws:policy/AWSGlueSchemaRegistryReadonlyAccess'
        )
        self.assertEqual(received(handler, 1)[0]['offset'], 0)

    def test_a_clusters_registry_decodes_all_formats(self):
        handler, url = (
            self.handler(),
            self.enterContext(
                Server('--data-dir', self.enterContext(Folder()), '--preset', 'single', '--schema-registry')
            ).ready['schema_registry'],
        )
        for kind, text in DEFINITIONS.items():
            request = urllib.request.Request(
                f'{url}/subjects/{kind}/versions',
                json.dumps({'schemaType': kind, 'schema': text}).encode(),
                {'Content-Type': 'application/json'},
            )
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
                request, timeout=TIMEOUT
            ) as response:
                self.produce(json.load(response)['id'].to_bytes(5, 'big') + SEVEN[kind])
        self.produce(b'\0\0\0\0\x63\2')

        self.create_with(config(url))
        self.assertEqual(
            [
                (it['valueSchemaMetadata']['schemaId'], json.loads(base64.b64decode(it['value'])))
                for it in received(handler, 3)
            ],
            [(number, {'total': 7}) for number in '123'],
        )
        self.await_problem('the schema 99, which is not in the registry')

    def test_a_failing_registry_loses_no_record(self):
        class Registry(http.server.BaseHTTPRequestHandler):
            status = None

            def do_GET(self):
                if self.status:
                    self.send_response_only(
                        self.status if self.headers['authorization'] == 'Basic YXBwOnB3' else 401
                    )
                    self.end_headers()
                    self.wfile.write(
                        json.dumps({'schema': DEFINITIONS['AVRO'], 'message': 'private'}).encode()
                    )

        server = self.enterContext(http.server.HTTPServer(('127.0.0.1', 0), Registry))
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        self.addCleanup(server.shutdown)
        handler, access = (
            self.handler(),
            [{'Type': 'BASIC_AUTH', 'URI': self.account.secret('registry', 'app', 'pw')}],
        )
        self.produce(*[b'\0\0\0\0\1\2'] * 3)
        self.create_with(
            config(f'http://127.0.0.1:{server.server_port}', AccessConfigs=access),
            DestinationConfig=self.destination(),
            MaximumRetryAttempts=0,
        )
        self.await_problem('Cannot access the schema registry')
        Registry.status = 404
        self.assertNotIn('private', json.dumps(self.await_problem('HTTP 404')))
        self.assertEqual(self.committed(), 0)
        Registry.status = 200
        self.assertEqual([record['offset'] for record in received(handler, 3)], [0, 1, 2])

    def test_a_config_is_checked_and_can_be_removed(self):
        self.handler()
        for wrong in (
            config('file:///etc/passwd'),
            config('https://user:pw@host'),
            config(self.registry, attributes=()),
            config(self.registry, AccessConfigs=[{'Type': 'BASIC_AUTH', 'URI': self.registry}]),
        ):
            self.assertEqual(aws.expect_error(self.create_with, wrong)[1], 'InvalidParameterValueException')
        self.create_with(config(self.registry + '-missing'))
        self.await_problem('does not exist')
        self.client.update_event_source_mapping(
            UUID=self.uuid, AmazonManagedKafkaEventSourceConfig={'SchemaRegistryConfig': {}}
        )
        self.assertEqual(self.get()['AmazonManagedKafkaEventSourceConfig'], {'ConsumerGroupId': self.name})


if __name__ == '__main__':
    unittest.main(warnings='ignore')
