"""One MSK cluster with every feature."""

import glob
import json
import os
import pathlib
import subprocess

from harness import aws
from harness.fake_upstream import Upstream
from harness.lambda_case import Handler, values_of
from harness.server import CTL, Folder, ripariumctl
from harness.waiting import until, until_equal

TIMEOUT = 240
RECORDS_PER_PARTITION = 5
BROKER_GROUP, APPLICATION_GROUP = 'sg-0000000000000000b', 'sg-0000000000000000a'
STATEMENTS = """CREATE STREAM orders (id INT) WITH (KAFKA_TOPIC='orders', VALUE_FORMAT='JSON');
                CREATE STREAM derived WITH (KAFKA_TOPIC='derived', VALUE_FORMAT='AVRO', PARTITIONS=1) AS SELECT id FROM orders;"""


def as_application():
    """The environment of a client that the security group admits. The services must not inherit it."""
    return {**os.environ, 'RIPARIUM_SECURITY_GROUPS': APPLICATION_GROUP}


def ids_in(text):
    """Returns the sorted IDs of complete JSON lines. SQL writes the field's name in capitals."""
    return sorted(json.loads(line)['id'] for line in text.lower().split('\n')[:-1])


class UpstreamWithNetwork(Upstream):
    """Also serves EC2's DescribeSubnets and DescribeSecurityGroups."""

    class Handler(Upstream.Handler):
        def do_POST(self):
            self.rfile.read(int(self.headers['Content-Length']))
            sources = ''.join(
                f'<item><groupId>{group}</groupId></item>' for group in (BROKER_GROUP, APPLICATION_GROUP)
            )
            rule = f'<item><ipProtocol>-1</ipProtocol><groups>{sources}</groups></item>'
            group = f'<item><groupId>{BROKER_GROUP}</groupId><ipPermissions>{rule}</ipPermissions></item>'
            self.respond(
                200,
                f'<Response><subnetSet/><securityGroupInfo>{group}</securityGroupInfo></Response>'.encode(),
            )


class Deployment:
    """An AWS account with the cluster `shop`, and destinations of its own."""

    def __init__(self, test, security_group=None):
        self.folder = pathlib.Path(test.enterContext(Folder()))
        self.sink, self.invoked = self.folder / 'sink', []
        self.sink.touch()
        self.function = Handler(lambda event: self.invoked.extend(values_of(event)) or (200, ''))
        self.produced, self.in_topic, self.partitions = [], [], 1
        self.create_cluster(test, security_group)

    def create_cluster(self, test, security_group):
        self.upstream = UpstreamWithNetwork()
        self.upstream.buckets['lake'] = {}
        self.account = test.enterContext(
            aws.Account(str(self.folder / 'account'), '--upstream', self.upstream.url)
        )

        key = self.account.client('kms').create_key()['KeyMetadata']['Arn']
        encryption = {**aws.PLAIN['EncryptionInfo'], 'EncryptionAtRest': {'DataVolumeKMSKeyId': key}}
        request = aws.provisioned(StorageMode='TIERED', EncryptionInfo=encryption)
        if security_group:
            request['BrokerNodeGroupInfo']['SecurityGroups'] = [security_group]

        self.arn = self.account.create('shop', Provisioned=request)
        self.data_dir, self.account_folder = self.account.data_dir('shop'), self.account.folder

    def objects(self):
        return list(self.upstream.buckets['lake'].values())

    def ctl(self, *words, stdin=''):
        return ripariumctl(*words, '--data-dir', self.data_dir, stdin=stdin, env=as_application())

    def create_topic(self):
        self.ctl(
            'topic',
            'create',
            'orders',
            '-p',
            self.partitions,
            '-c',
            'remote.storage.enable=true',
            '-c',
            'segment.ms=1',
            '-c',
            'local.retention.bytes=1',
        )
        self.in_topic = []

    def enable_services(self):
        self.ctl('schema', 'enable')
        self.ctl('connect', 'enable')
        self.ctl('sql', 'enable')

    def create_pipelines(self):
        self.ctl(
            'connector',
            'create',
            'sink',
            '--config',
            'connector.class=FileStreamSink',
            '--config',
            'topics=orders',
            '--config',
            f'file={self.sink}',
            '--config',
            'value.converter=org.apache.kafka.connect.storage.StringConverter',
        )
        self.ctl('sql', '--from-beginning', '-e', STATEMENTS)
        account = '--account', self.account_folder
        ripariumctl('aws', 'function', 'create', 'handler', '--url', self.function.url, *account)
        ripariumctl(
            'aws', 'mapping', 'create', 'handler', 'orders', '--cluster', 'shop', '--from-beginning', *account
        )
        ripariumctl(
            'aws',
            'firehose',
            'create',
            'archive',
            '--cluster',
            'shop',
            '--topic',
            'orders',
            '--bucket',
            'lake',
            '--newline',
            '--buffer-interval',
            '0s',
            '--from-beginning',
            *account,
        )

    def start(self):
        self.account.start()
        self.account.active(self.arn)
        until(
            lambda: (
                subprocess.run(
                    [CTL, 'schema', 'list', '-d', self.data_dir], capture_output=True, check=False
                ).returncode
                == 0
            ),
            'it serves',
        )

    def produce(self, count=RECORDS_PER_PARTITION):
        for partition in range(self.partitions):
            ids = range(len(self.produced), len(self.produced) + count)
            self.ctl(
                'produce',
                'orders',
                '--partition',
                partition,
                stdin=''.join(json.dumps({'id': each}) + '\n' for each in ids),
            )
            self.produced += ids
            self.in_topic += ids

    def delivered(self):
        """Returns the IDs at each destination, with their duplicates."""
        return {
            'connector': ids_in(self.sink.read_text()),
            'query': ids_in(self.ctl('consume', 'derived')),
            'function': ids_in(''.join(value + '\n' for value in self.invoked)),
            'bucket': ids_in(b''.join(self.objects()).decode()),
        }

    def await_delivery(self):
        """All four destinations promise at-least-once delivery.
        The topic must have each record exactly once.
        """

        def mismatches():
            return {
                name: wrong
                for name, ids in self.delivered().items()
                if (wrong := set(ids) ^ set(self.produced))
            }

        until_equal(mismatches, {}, TIMEOUT)
        until_equal(lambda: ids_in(self.ctl('consume', 'orders')), self.in_topic)

    def await_offloading(self):
        until(
            lambda: not glob.glob(f'{self.data_dir}/broker-*/orders-0/{0:020}.log'),
            'the first segment is only in the remote tier',
        )
