"""A base class, and functions behind a URL, for tests of Lambda event source mappings."""

import base64
import http.server
import json
import queue
import threading
import unittest

import confluent_kafka

from harness import aws
from harness.raw_client import TIMEOUT
from harness.server import ripariumctl
from harness.waiting import until

PROVISIONED = {'ProvisionedPollerConfig': {'MinimumPollers': 1}}
TRUST = json.dumps(
    {
        'Statement': {
            'Effect': 'Allow',
            'Action': 'sts:AssumeRole',
            'Principal': {'Service': 'lambda.amazonaws.com'},
        }
    }
)


class Handler(http.server.ThreadingHTTPServer):
    """A function behind a URL. `respond` maps an event to (status, body), or to None for a crash."""

    def __init__(self, respond):
        self.respond, self.events = respond, queue.Queue()

        class Request(http.server.BaseHTTPRequestHandler):
            def do_POST(request):
                event = json.loads(request.rfile.read(int(request.headers['content-length'])))
                self.events.put(event)
                if response := self.respond(event):
                    request.send_response(response[0])
                    request.end_headers()
                    request.wfile.write(response[1].encode())

            def log_message(*_):
                pass

        super().__init__(('127.0.0.1', 0), Request)
        self.url = f'http://127.0.0.1:{self.server_port}/'
        threading.Thread(target=self.serve_forever, args=(0.02,), daemon=True).start()

    def handle_error(self, *_):
        pass  # The poller closes the connection of an invocation that it cancels.

    def next_event(self):
        return self.events.get(timeout=TIMEOUT)


def records_of(event):
    return [record for records in event['records'].values() for record in records]


def values_of(event):
    return [base64.b64decode(record['value']).decode() for record in records_of(event)]


def create_cluster(account, name, **more):
    """Creates a cluster whose consumer groups start without a delay."""
    configuration = account.kafka.create_configuration(
        Name=name, ServerProperties=b'group.initial.rebalance.delay.ms=0'
    )['Arn']
    return account.create(
        name, Provisioned=aws.provisioned(ConfigurationInfo={'Arn': configuration, 'Revision': 1}, **more)
    )


class MappingTest(unittest.TestCase):
    """Each test has a topic, a function and a consumer group with the same name."""

    def setUp(self):
        self.name = self.id().split('.test_')[1][:40]
        self.client = self.account.client('lambda')
        self.create_topic(self.name)

    def create_topic(self, name, partitions=1):
        self.kafka.create_topic(
            ClusterArn=self.arn, TopicName=name, PartitionCount=partitions, ReplicationFactor=2
        )

    def ctl(self, *words, code=0):
        return ripariumctl(*words, '--account', self.account.folder, code=code)

    def handler(self, respond=lambda event: (200, ''), *options):
        handler = Handler(respond)
        self.addCleanup(handler.server_close)
        self.addCleanup(handler.shutdown)
        self.ctl('aws', 'function', 'create', self.name, '--url', handler.url, *options)
        return handler

    def create(self, **more):
        request = {
            'EventSourceArn': self.arn,
            'FunctionName': self.name,
            'Topics': [self.name],
            'StartingPosition': 'TRIM_HORIZON',
            'MaximumBatchingWindowInSeconds': 0,
            'AmazonManagedKafkaEventSourceConfig': {'ConsumerGroupId': self.name},
            **more,
        }
        self.uuid = self.client.create_event_source_mapping(
            **{key: value for key, value in request.items() if value is not None}
        )['UUID']

    def get(self):
        return self.client.get_event_source_mapping(UUID=self.uuid)

    def status(self):
        return next(
            item
            for item in self.account.call_raw('DescribePipelines')['pipelines']
            if item['id'] == self.uuid
        )

    def await_problem(self, text):
        status = until(lambda: text in (found := self.status())['problem'] and found, f'the problem {text}')
        self.assertTrue(status['fix'])
        return status

    def produce(self, *values, **more):
        producer = confluent_kafka.Producer(
            {'bootstrap.servers': self.brokers, 'message.max.bytes': 8 << 20, 'log_level': 0}
        )
        results = []
        for value in values:
            producer.produce(self.name, value, on_delivery=lambda error, _: results.append(error), **more)
        producer.flush(TIMEOUT)
        self.assertEqual(results, [None] * len(values))

    def consumer(self):
        consumer = confluent_kafka.Consumer(
            {
                'bootstrap.servers': self.brokers,
                'group.id': self.name,
                'enable.auto.commit': False,
                'log_level': 0,
            }
        )
        self.addCleanup(consumer.close)
        return consumer

    def committed(self, consumer=None):
        return max(
            0,
            (consumer or self.consumer())
            .committed([confluent_kafka.TopicPartition(self.name, 0)], TIMEOUT)[0]
            .offset,
        )

    def await_commit(self, offset):
        consumer = self.consumer()
        until(lambda: self.committed(consumer) == offset, f'offset {offset} is committed')
