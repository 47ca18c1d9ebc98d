#!/usr/bin/env python3
"""One MSK cluster with every feature goes through each operation that affects them all.

The tiered topic `orders` feeds a sink connector, a SQL query that writes Avro, a Lambda function and a Firehose stream.
After each operation, new records are produced, and every record must be at every destination.
The cluster's security group admits only its own members and those of the application's group.
"""
import glob
import json
import os
import pathlib
import socket
import subprocess
import unittest

import aws
import aws_emulator
import kafka_connect
import streaming_sql
from firehose_test import Upstream
from lambda_test import Handler, values_of
from server import CTL, Folder, Server, ripariumctl
from waiting import until, until_equal

TIMEOUT = 240
RECORDS_PER_PARTITION = 5
BROKER_GROUP, APPLICATION_GROUP = 'sg-0000000000000000b', 'sg-0000000000000000a'
TOKEN = 'a-token-for-the-tests'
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
            sources = ''.join(f'<item><groupId>{group}</groupId></item>' for group in (BROKER_GROUP, APPLICATION_GROUP))
            rule = f'<item><ipProtocol>-1</ipProtocol><groups>{sources}</groups></item>'
            group = f'<item><groupId>{BROKER_GROUP}</groupId><ipPermissions>{rule}</ipPermissions></item>'
            self.respond(200, f'<Response><subnetSet/><securityGroupInfo>{group}</securityGroupInfo></Response>'.encode())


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
        self.account = test.enterContext(aws.Account(str(self.folder / 'account'), '--upstream', self.upstream.url))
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
        self.ctl('topic', 'create', 'orders', '-p', self.partitions, '-c', 'remote.storage.enable=true', '-c', 'segment.ms=1', '-c', 'local.retention.bytes=1')
        self.in_topic = []

    def enable_services(self):
        self.ctl('schema', 'enable')
        self.ctl('connect', 'enable')
        self.ctl('sql', 'enable')

    def create_pipelines(self):
        self.ctl('connector', 'create', 'sink', '--config', 'connector.class=FileStreamSink', '--config', 'topics=orders',
                 '--config', f'file={self.sink}', '--config', 'value.converter=org.apache.kafka.connect.storage.StringConverter')
        self.ctl('sql', '--from-beginning', '-e', STATEMENTS)
        account = '--account', self.account_folder
        ripariumctl('function', 'add', 'handler', '--url', self.function.url, *account)
        ripariumctl('mapping', 'create', 'handler', 'orders', '--cluster', 'shop', '--from-beginning', *account)
        ripariumctl('firehose', 'create', 'archive', '--cluster', 'shop', '--topic', 'orders', '--bucket', 'lake', '--newline',
                    '--buffer-interval', '0s', '--from-beginning', *account)

    def start(self):
        self.account.start()
        self.account.active(self.arn)
        until(lambda: subprocess.run([CTL, 'schema', 'list', '-d', self.data_dir], capture_output=True, check=False).returncode == 0, 'it serves')

    def produce(self, count=RECORDS_PER_PARTITION):
        for partition in range(self.partitions):
            ids = range(len(self.produced), len(self.produced) + count)
            self.ctl('produce', 'orders', '--partition', partition, stdin=''.join(json.dumps({'id': each}) + '\n' for each in ids))
            self.produced += ids
            self.in_topic += ids

    def delivered(self):
        """Returns the IDs at each destination, with their duplicates."""
        return {'connector': ids_in(self.sink.read_text()),
                'query': ids_in(self.ctl('consume', 'derived')),
                'function': ids_in(''.join(value + '\n' for value in self.invoked)),
                'bucket': ids_in(b''.join(self.objects()).decode())}

    def await_delivery(self):
        """All four destinations promise at-least-once delivery. The topic must have each record exactly once."""
        def mismatches():
            return {name: wrong for name, ids in self.delivered().items() if (wrong := set(ids) ^ set(self.produced))}
        until_equal(mismatches, {}, TIMEOUT)
        until_equal(lambda: ids_in(self.ctl('consume', 'orders')), self.in_topic)

    def await_offloading(self):
        until(lambda: not glob.glob(f'{self.data_dir}/broker-*/orders-0/{0:020}.log'), 'the first segment is only in the remote tier')


class ContainerDeployment(Deployment):
    """`serve --container --aws`, whose bucket is in the AWS emulator."""

    def create_cluster(self, test, security_group):
        aws_emulator.cache_home()
        document = self.folder / 'shop.yaml'
        document.write_text('name: shop\npreset: single\n')
        environment = {**os.environ, 'KAFKA_LOG_DIRS': str(self.folder / 'volume'), 'RIPARIUM_TOKEN': TOKEN}
        self.server = test.enterContext(Server(str(document), '--container', '--aws', '--tiered-storage', '--listeners', 'plaintext,iam',
                                               environment=environment))
        self.data_dir = self.server.ready['data_dir']
        self.account_folder = f'{self.data_dir}/aws'

        self.s3 = aws.boto3.client('s3', endpoint_url='http://127.0.0.1:4590', aws_access_key_id='riparium', aws_secret_access_key=TOKEN)
        self.s3.create_bucket(Bucket='lake')

    def objects(self):
        listed = self.s3.list_objects_v2(Bucket='lake').get('Contents', [])
        return [self.s3.get_object(Bucket='lake', Key=each['Key'])['Body'].read() for each in listed]


class FeaturePairs(unittest.TestCase):
    def setUp(self):
        streaming_sql.install()
        os.environ['XDG_CACHE_HOME'] = kafka_connect.install()

    def test_every_record_reaches_every_destination_in_container_mode(self):
        self.shop = ContainerDeployment(self)
        self.create()
        self.shop.produce()
        self.shop.await_delivery()

    def test_every_record_reaches_every_destination_after_each_operation(self):
        self.shop = Deployment(self, BROKER_GROUP)
        self.assert_strangers_are_dropped()
        for operation in (self.create, self.restart, self.kill, self.recreate_topic, self.add_partitions, self.clone, self.copy,
                          self.dump_and_apply, self.reencrypt, self.lose_volume, self.remove_broker):
            print(operation.__name__, flush=True)
            operation()
            self.shop.produce()
            self.shop.await_delivery()
            # Only records in flight may be repeated. The pipelines commit each batch, so they never start again from the first.
            delivered = self.shop.delivered()
            self.assertEqual([delivered[name].count(0) for name in ('function', 'bucket')], [1, 1])
        self.delete()

    def assert_strangers_are_dropped(self):
        host, port = self.shop.account.brokers(self.shop.arn).split(',')[0].split(':')
        with socket.create_connection((host, port)):
            until(lambda: 'no inbound rule' in self.shop.ctl('events'), 'the security group is enforced')

    def create(self):
        self.shop.create_topic()
        self.shop.produce()
        self.shop.produce()
        self.shop.await_offloading()
        self.shop.enable_services()
        self.shop.create_pipelines()

    def restart(self):
        self.shop.produce()
        self.assertEqual(self.shop.account.stop(), 0)
        self.assertRaisesRegex(AssertionError, 'belongs to an AWS account', ripariumctl, 'cluster', 'delete', self.shop.data_dir)
        self.shop.start()
        self.assertIn('sink', self.shop.ctl('connector', 'list'), 'the listing waits for the worker')

    def kill(self):
        self.shop.produce()
        self.shop.account.kill()
        self.shop.start()

    def recreate_topic(self):
        old_end_offset = len(self.shop.in_topic)
        self.shop.ctl('topic', 'delete', 'orders', '--yes')
        self.shop.create_topic()
        self.shop.produce(old_end_offset + 1)  # An old position is valid again, so only the topic ID shows the change.

    def add_partitions(self):
        self.shop.partitions = 2
        self.shop.ctl('topic', 'alter', 'orders', '--partitions', 2)

    def assert_has_only_the_data(self, other):
        self.assertEqual(ids_in(other.ctl('consume', 'orders')), self.shop.in_topic)
        self.assertEqual(set(ids_in(other.ctl('consume', 'derived'))), set(self.shop.produced))
        topics = [topic['name'] for topic in json.loads(other.ctl('status', '-o', 'json'))['topics']]
        for topic in {'__riparium_connect_configs', '_confluent-ksql-default__command_topic'}.intersection(topics):
            self.assertNotIn('orders', other.ctl('consume', topic))
        other.ctl('produce', 'orders', stdin='{"id": -1}')  # It must never reach the original's destinations.

    def clone(self):
        self.shop.await_offloading()
        document = self.shop.folder / 'clone.yaml'
        ripariumctl('clone', '--from', self.shop.data_dir, document, '--records', 1000, env=as_application())
        clone = Server(str(document))
        clone.ready_seconds = TIMEOUT
        with clone:
            self.assert_has_only_the_data(clone)

    def copy(self):
        with Server('--preset', 'single', '--schema-registry') as target:
            ripariumctl('copy', '--from', self.shop.data_dir, '--to', target.ready['data_dir'], '--topic', '.*', '--schemas', '--groups',
                        env=as_application())
            self.assert_has_only_the_data(target)

    def dump_and_apply(self):
        second = Deployment(self)
        second.partitions = self.shop.partitions
        second.enable_services()
        document = second.folder / 'shop.yaml'
        document.write_text(self.shop.ctl('dump').replace(str(self.shop.sink), str(second.sink)).replace(self.shop.function.url, second.function.url))
        second.ctl('apply', '-f', document, '--yes')
        ripariumctl('approval', 'grant', second.account.folder, '--yes')
        before = self.shop.delivered()
        second.produce()
        second.await_delivery()
        self.assertEqual(self.shop.delivered(), before)
        self.assertEqual(second.account.stop(), 0)

    def reencrypt(self):
        key = '--master-key', *glob.glob(f'{self.shop.account.folder}/keys/*.key')
        self.shop.ctl('key', 'rotate', *key)
        self.shop.produce()
        self.assertEqual(self.shop.account.stop(), 0)
        self.shop.ctl('key', 're-encrypt', *key)
        self.shop.ctl('key', 'delete', 1, '--yes', *key)
        self.shop.start()

    def lose_volume(self):
        """The topic loses its only replicas. The connector then has only its commit, and the others a running consumer."""
        for partition in range(self.shop.partitions):
            self.shop.ctl('reassign', 'orders', partition, 2)
        self.shop.ctl('connector', 'stop', 'sink')
        until(lambda: 'Empty' in self.shop.ctl('group', 'describe', 'connect-sink'), 'the task has stopped')

        self.shop.ctl('broker', 'lose-volume', 2, '--yes')
        self.shop.ctl('broker', 'start', 2)
        lost, self.shop.in_topic = self.shop.in_topic, []
        self.shop.produce(len(lost))  # The old positions are valid again, so only the leader epoch shows the change.
        self.shop.ctl('connector', 'resume', 'sink')

    def remove_broker(self):
        self.shop.ctl('broker', 'add', 'use1-az1')
        self.shop.ctl('broker', 'remove', 1, '--yes')

    def delete(self):
        helpers = json.loads(self.shop.ctl('sql', 'servers', '-o', 'json')) + json.loads(self.shop.ctl('connect', 'workers', '-o', 'json'))[0]['workers']
        self.shop.account.kafka.delete_cluster(ClusterArn=self.shop.arn)
        until(lambda: not os.path.exists(self.shop.data_dir), 'the data folder is gone, with the remote tier')
        until(lambda: not any(os.path.exists(f'/proc/{helper["pid"]}/exe') for helper in helpers), 'the worker and the SQL server have ended')
        until_equal(lambda: [bool(each['problem']) for each in self.shop.account.call_raw('DescribePipelines')['pipelines']], [True, True])


if __name__ == '__main__':
    unittest.main(warnings='ignore')
