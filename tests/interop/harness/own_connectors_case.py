"""A base class for slow tests of the plugin riparium-connectors,
with one worker and Riparium's AWS endpoint.
"""

import importlib
import json
import os
import sys
import unittest

from harness import aws, aws_emulator
import confluent_kafka
import confluent_kafka.admin
from harness import registries
from harness.kafka_connect import ConnectServer
from harness.server import Folder
from harness.waiting import until

registries.OPTIONAL_WHEELS['pyarrow'] = 'pyarrow==27.0.0'
TIMEOUT = 300
PARTITIONER = 'io.confluent.connect.storage.partitioner.'
STRINGS = 'org.apache.kafka.connect.storage.StringConverter'
BYTES = {'value.converter': 'org.apache.kafka.connect.converters.ByteArrayConverter'}
DEFAULTS = {
    'key.converter': STRINGS,
    'value.converter': 'org.apache.kafka.connect.json.JsonConverter',
    'value.converter.schemas.enable': 'false',
}
S3_SINK, S3_SOURCE = (
    'io.confluent.connect.s3.S3SinkConnector',
    'io.confluent.connect.s3.source.S3SourceConnector',
)
JDBC = 'io.confluent.connect.jdbc.JdbcSourceConnector'
ROW = {
    'type': 'struct',
    'name': 'shop.orders.Value',
    'optional': True,
    'fields': [
        {'field': 'id', 'type': 'int32'},
        {'field': 'tags', 'type': 'array', 'items': {'type': 'string', 'optional': True}},
        {
            'field': 'price',
            'type': 'bytes',
            'name': 'org.apache.kafka.connect.data.Decimal',
            'parameters': {'scale': '2'},
        },
        {'field': 'at', 'type': 'int64', 'name': 'org.apache.kafka.connect.data.Timestamp'},
    ],
}
ENVELOPE = {
    'type': 'struct',
    'name': 'shop.orders.Envelope',
    'fields': [{**ROW, 'field': 'before'}, {**ROW, 'field': 'after'}],
}


def change(number):
    """Returns a value for ENVELOPE, with the price 12.34 and a time on the first or second day of 1970."""
    return {
        'before': None,
        'after': {'id': number, 'tags': ['a', None], 'price': 'BNI=', 'at': number % 2 * 86_400_000},
    }


def format_class(name):
    return {'format.class': f'io.confluent.connect.s3.format.{name.lower()}.{name}Format'}


def dead_letters(topic):
    return {
        'errors.tolerance': 'all',
        'errors.deadletterqueue.topic.name': topic,
        'errors.deadletterqueue.topic.replication.factor': '1',
    }


def pyarrow(module=''):
    sys.path.append(str(registries.toolchain('pyarrow')))
    return importlib.import_module('pyarrow' + module)


class OwnConnectorsCase(unittest.TestCase):
    maxDiff = None
    plugins, arguments = ['riparium-connectors'], []

    @classmethod
    def setUpClass(cls):
        os.environ['XDG_CACHE_HOME'] = aws_emulator.cache_home()
        aws.serve(cls)
        cls.account.session.events.unregister(
            'after-call', aws.check_response
        )  # The emulator's responses are not exact.

        cls.server = cls.enterClassContext(
            ConnectServer(
                '--preset',
                'single',
                '--data-dir',
                cls.enterClassContext(Folder()),
                '--config',
                'num.partitions=1',
                *cls.arguments,
                plugins=cls.plugins,
                variables={**cls.account.root, 'AWS_ENDPOINT_URL': cls.account.endpoint},
            )
        )
        cls.settings = {'bootstrap.servers': cls.server.bootstrap, 'log_level': 0}
        cls.admin = confluent_kafka.admin.AdminClient(cls.settings)

        cls.s3 = cls.account.client('s3', region='us-west-2')  # The default of Confluent's connectors.
        cls.s3.create_bucket(Bucket='lake', CreateBucketConfiguration={'LocationConstraint': 'us-west-2'})

    def eventually(self, probe):
        return until(probe, lambda: self.server.rest('GET', '/connectors?expand=status'), TIMEOUT)

    def create_topic(self, name):
        if name not in self.admin.list_topics(timeout=TIMEOUT).topics:
            self.admin.create_topics([confluent_kafka.admin.NewTopic(name, 1, 1)])[name].exception()

    def produce(self, topic, values, keys=None, **options):
        self.create_topic(topic)
        producer = confluent_kafka.Producer({**self.settings, 'enable.idempotence': True})
        for index, value in enumerate(values):
            producer.produce(
                topic,
                value if value is None or isinstance(value, bytes) else json.dumps(value),
                keys and keys[index],
                **options,
            )
        self.assertEqual(producer.flush(TIMEOUT), 0)

    def consume(self, topic, count):
        """Returns the first `count` values."""
        return [json.loads(record.value()) for record in self.records(topic, count)]

    def records(self, topic, count):
        self.create_topic(topic)
        consumer, records = (
            confluent_kafka.Consumer({**self.settings, 'group.id': 'none', 'enable.auto.commit': False}),
            [],
        )
        self.addCleanup(consumer.close)
        consumer.assign([confluent_kafka.TopicPartition(topic, 0, 0)])
        self.eventually(
            lambda: (
                records.extend(each for each in consumer.consume(count, 0.2) if not each.error())
                or len(records) >= count
            )
        )
        return records[:count]

    def create(self, name, connector_class, config):
        self.server.create(name, {'connector.class': connector_class, **DEFAULTS, **config})
        self.addCleanup(self.server.rest, 'DELETE', f'/connectors/{name}')

    def tasks(self, name):
        return self.server.rest('GET', f'/connectors/{name}/status').get('tasks', [])

    def failure(self, name):
        return self.eventually(lambda: ''.join(task.get('trace', '') for task in self.tasks(name)))

    def restart(self, name, reset=False):
        """Makes a new task start from the committed offsets, or from none."""
        self.server.rest('PUT', f'/connectors/{name}/stop')
        self.eventually(lambda: not self.tasks(name))
        if reset:
            self.eventually(
                lambda: 'error_code' not in self.server.rest('DELETE', f'/connectors/{name}/offsets')
            )
        self.server.rest('PUT', f'/connectors/{name}/resume')
        self.eventually(lambda: self.tasks(name))

    def objects(self, prefix):
        return {
            item['Key']: self.s3.get_object(Bucket='lake', Key=item['Key'])['Body'].read()
            for item in self.s3.list_objects_v2(Bucket='lake', Prefix=prefix).get('Contents', [])
        }
