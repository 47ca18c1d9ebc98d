"""One MSK cluster with every feature goes through each operation that affects them all.

The tiered topic `orders` feeds a sink connector, a SQL query that writes Avro, a Lambda function and a
Firehose stream. After each operation, new records are produced, and every record must be at every
destination. The cluster's security group admits only its own members and those of the application's group.
All operations take minutes, so only the slow test feature_pairs_long runs them.
"""

import glob
import json
import os
import socket
import unittest

from harness import aws, aws_emulator, kafka_connect, streaming_sql
from harness.deployment import BROKER_GROUP, TIMEOUT, Deployment, as_application, ids_in
from harness.long_run import IS_LONG_RUN
from harness.server import Server, ripariumctl
from harness.waiting import until, until_equal

TOKEN = 'a-token-for-the-tests'


class ContainerDeployment(Deployment):
    """`serve --container --aws`, whose bucket is in the AWS emulator."""

    def create_cluster(self, test, security_group):
        aws_emulator.cache_home()
        document = self.folder / 'shop.yaml'
        document.write_text('name: shop\npreset: single\n')
        environment = {**os.environ, 'KAFKA_LOG_DIRS': str(self.folder / 'volume'), 'RIPARIUM_TOKEN': TOKEN}
        self.server = test.enterContext(
            Server(
                str(document),
                '--container',
                '--aws',
                '--tiered-storage',
                '--listeners',
                'plaintext,iam',
                environment=environment,
            )
        )
        self.data_dir = self.server.ready['data_dir']
        self.account_folder = f'{self.data_dir}/aws'

        self.s3 = aws.boto3.client(
            's3',
            endpoint_url='http://127.0.0.1:4590',
            aws_access_key_id='riparium',
            aws_secret_access_key=TOKEN,
        )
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

        operations = [self.create, self.kill, self.recreate_topic]
        if IS_LONG_RUN:
            operations = [
                self.create,
                self.restart,
                self.kill,
                self.recreate_topic,
                self.add_partitions,
                self.clone,
                self.copy,
                self.dump_and_apply,
                self.reencrypt,
                self.lose_volume,
                self.remove_broker,
            ]

        for operation in operations:
            print(operation.__name__, flush=True)
            operation()
            self.shop.produce()
            self.shop.await_delivery()

            # Only records in flight may be repeated. The pipelines commit each batch, so they never start
            # again from the first.
            delivered = self.shop.delivered()
            self.assertEqual([delivered[name].count(0) for name in ('function', 'bucket')], [1, 1])

        self.delete()

    def assert_strangers_are_dropped(self):
        host, port = self.shop.account.brokers(self.shop.arn).split(',')[0].split(':')
        with socket.create_connection((host, port)):
            until(
                lambda: 'no inbound rule' in self.shop.ctl('cluster', 'events'),
                'the security group is enforced',
            )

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
        self.assertRaisesRegex(
            AssertionError,
            'belongs to an AWS account',
            ripariumctl,
            'cluster',
            'delete',
            self.shop.data_dir,
            '--yes',
        )
        self.shop.start()
        self.assertIn('sink', self.shop.ctl('connector', 'list'), 'the listing waits for the worker')

    def pipelines_have_committed(self):
        groups = [each['group'] for each in self.shop.account.call_raw('DescribePipelines')['pipelines']]
        described = json.loads(self.shop.ctl('group', 'describe', *groups, '-o', 'json'))
        return all(any(partition['committed'] for partition in group['partitions']) for group in described)

    def kill(self):
        until(self.pipelines_have_committed, 'the first record is no longer in flight')
        self.shop.produce()
        self.shop.account.kill()
        self.shop.start()

    def recreate_topic(self):
        old_end_offset = len(self.shop.in_topic)
        self.shop.ctl('topic', 'delete', 'orders', '--yes')
        self.shop.create_topic()
        self.shop.produce(
            old_end_offset + 1
        )  # An old position is valid again, so only the topic ID shows the change.

    def add_partitions(self):
        self.shop.partitions = 2
        self.shop.ctl('topic', 'alter', 'orders', '--partitions', 2)

    def assert_has_only_the_data(self, other):
        self.assertEqual(ids_in(other.ctl('consume', 'orders')), self.shop.in_topic)
        self.assertEqual(set(ids_in(other.ctl('consume', 'derived'))), set(self.shop.produced))
        topics = [topic['name'] for topic in json.loads(other.ctl('status', '-o', 'json'))['topics']]
        for topic in {'__riparium_connect_configs', '_confluent-ksql-default__command_topic'}.intersection(
            topics
        ):
            self.assertNotIn('orders', other.ctl('consume', topic))
        other.ctl('produce', 'orders', stdin='{"id": -1}')  # It must never reach the original's destinations.

    def clone(self):
        self.shop.await_offloading()
        document = self.shop.folder / 'clone.yaml'
        key = '--master-key', str(self.shop.folder / 'clone.key')
        ripariumctl(
            'cluster',
            'clone',
            '--from',
            self.shop.data_dir,
            document,
            '--records',
            1000,
            *key,
            env=as_application(),
        )
        clone = Server(str(document), *key)
        clone.ready_seconds = TIMEOUT
        with clone:
            self.assert_has_only_the_data(clone)

    def copy(self):
        with Server('--preset', 'single', '--schema-registry') as target:
            ripariumctl(
                'copy',
                '--from',
                self.shop.data_dir,
                '--to',
                target.ready['data_dir'],
                '--topic',
                '.*',
                '--schemas',
                '--groups',
                env=as_application(),
            )
            self.assert_has_only_the_data(target)

    def dump_and_apply(self):
        second = Deployment(self)
        second.partitions = self.shop.partitions
        second.enable_services()

        document = second.folder / 'shop.yaml'
        document.write_text(
            self.shop.ctl('dump')
            .replace(str(self.shop.sink), str(second.sink))
            .replace(self.shop.function.url, second.function.url)
        )
        second.ctl('apply', '-f', document, '--yes')
        ripariumctl('approval', 'grant', second.account.folder, '--yes')

        before = self.shop.delivered()
        second.produce()
        second.await_delivery()
        self.assertEqual(self.shop.delivered(), before)

        self.assertEqual(second.account.stop(), 0)

    def reencrypt(self):
        key = '--master-key', *glob.glob(f'{self.shop.account.folder}/keys/*.key')
        self.shop.ctl('cluster', 'key', 'rotate', *key)
        self.shop.produce()
        self.assertEqual(self.shop.account.stop(), 0)
        self.shop.ctl('cluster', 'key', 're-encrypt', *key)
        self.shop.ctl('cluster', 'key', 'delete', 1, '--yes', *key)
        self.shop.start()

    def lose_volume(self):
        """The topic loses its only replicas. The connector then has only its commit, and the others a running
        consumer.
        """
        self.shop.ctl('topic', 'alter', 'orders', '-c', 'min.insync.replicas=1')
        for partition in range(self.shop.partitions):
            self.shop.ctl('reassign', 'orders', partition, 2)
        self.shop.ctl('connector', 'stop', 'sink')
        until(lambda: 'Empty' in self.shop.ctl('group', 'describe', 'connect-sink'), 'the task has stopped')

        self.shop.ctl('fault', 'broker', 'lose-volume', 2, '--yes')
        self.shop.ctl('fault', 'broker', 'start', 2)
        lost, self.shop.in_topic = self.shop.in_topic, []
        self.shop.produce(
            len(lost)
        )  # The old positions are valid again, so only the leader epoch shows the change.
        self.shop.ctl('connector', 'resume', 'sink')

    def remove_broker(self):
        self.shop.ctl('broker', 'create', 'use1-az1')
        self.shop.ctl('broker', 'delete', 1, '--yes')

    def delete(self):
        helpers = (
            json.loads(self.shop.ctl('sql', 'servers', '-o', 'json'))
            + json.loads(self.shop.ctl('connect', 'workers', '-o', 'json'))[0]['workers']
        )
        self.shop.account.kafka.delete_cluster(ClusterArn=self.shop.arn)
        until(lambda: not os.path.exists(self.shop.data_dir), 'the data folder is gone, with the remote tier')
        until(
            lambda: not any(os.path.exists(f'/proc/{helper["pid"]}/exe') for helper in helpers),
            'the worker and the SQL server have ended',
        )
        until_equal(
            lambda: [
                bool(each['problem']) for each in self.shop.account.call_raw('DescribePipelines')['pipelines']
            ],
            [True, True],
        )


if __name__ == '__main__':
    unittest.main(warnings='ignore')
