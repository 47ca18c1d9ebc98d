"""Fills volumes of 1 GiB, the smallest size, and recovers in every supported way."""

import datetime
import json
import subprocess
import unittest

import confluent_kafka

from harness import aws
from harness.raw_client import RawConnection, ctl_output
from harness.server import CTL, Folder
from harness.tiered_storage import until

VALUE = bytes(900_000)
KAFKA_STORAGE_ERROR = 56


class FullVolumeTest(unittest.TestCase):
    def setUp(self):
        self.account = self.enterContext(aws.Account(self.enterContext(Folder()), '--enforce-volume-size'))
        self.arn = self.account.create(
            'small', Provisioned=aws.provisioned(volume=1, StorageMode='TIERED', **aws.PLAIN)
        )
        self.bootstrap, self.folder = self.account.brokers(self.arn), self.account.data_dir('small')
        self.create('bulk')
        self.acknowledged = self.fill('bulk')
        self.assertAlmostEqual(self.acknowledged, 2**30 / len(VALUE), delta=3)

    def ctl(self, *arguments):
        return ctl_output(self.folder, *arguments)

    def create(self, topic):
        self.ctl('topic', 'create', topic, '--partitions', '1', '--config', f'segment.bytes={16 * 2**20}')

    def write(self, topic, count):
        """Returns how many of `count` records are acknowledged before a volume is full."""
        producer = confluent_kafka.Producer(
            {'bootstrap.servers': self.bootstrap, 'retries': 0, 'log_level': 0}
        )

        errors = []
        while errors.count(None) < count:
            producer.produce(
                topic, VALUE, partition=0, on_delivery=lambda error, _: errors.append(error and error.code())
            )
            self.assertEqual(producer.flush(60), 0)
            if errors[-1] == KAFKA_STORAGE_ERROR:
                break
            self.assertLess(len(errors) - errors.count(None), 100, errors[-1])  # A leader may be moving.

        return errors.count(None)

    def await_full(self, *brokers):
        problems = lambda: json.loads(self.ctl('status', '-o', 'json'))['problems']
        until(
            lambda: {it['node']['id'] for it in problems() if it['kind'] == 'volume_full'} == set(brokers),
            f'the full brokers are {brokers}',
        )

    def fill(self, topic):
        count = self.write(topic, 1300)
        self.await_full(1, 2)
        return count

    def assert_recovers(self):
        self.await_full()
        self.assertNotIn('volume full', self.ctl('topic', 'list'))
        self.assertEqual(self.write('bulk', 1), 1)

    def assert_nothing_lost(self):
        consumer = confluent_kafka.Consumer(
            {
                'bootstrap.servers': self.bootstrap,
                'group.id': 'readers',
                'enable.auto.commit': False,
                'queued.max.messages.kbytes': 500_000,
            }
        )
        self.addCleanup(consumer.close)
        consumer.assign([confluent_kafka.TopicPartition('bulk', 0, 0)])
        for offset in range(self.acknowledged):
            message = consumer.poll(60)
            self.assertTrue(message.offset() == offset and message.value() == VALUE, offset)

    def test_a_volume_stays_full_across_restarts_until_every_replica_has_space(self):
        self.account.kill()
        self.account.start().active(self.arn)
        self.assertEqual(self.fill('bulk'), 0)
        self.assert_nothing_lost()
        self.assertIn('The volume of Broker 1 is full', self.ctl('status'))
        self.assertIn('writes refused', self.ctl('status').splitlines()[0])
        self.assertIn('1 refusing writes (volume full)', self.ctl('topic', 'list'))
        self.assertEqual(json.loads(self.ctl('topic', 'describe', 'bulk', '-o', 'json'))[0]['volume_full'], 1)
        refused = subprocess.run(
            [CTL, 'produce', 'bulk', '-d', self.folder],
            input='x\n',
            capture_output=True,
            text=True,
            check=False,
        )
        self.assertIn('broker resize', refused.stderr)

        self.ctl('cluster', 'enforce-volume-size', 'off')
        self.assert_recovers()
        self.ctl('cluster', 'enforce-volume-size', 'on')
        self.ctl('cluster', 'maintenance')
        self.ctl('broker', 'resize', '1', '--storage-gib', '2')
        self.await_full(2)
        self.assertEqual(self.write('bulk', 1), 0)
        self.account.kafka.update_broker_storage(
            ClusterArn=self.arn,
            CurrentVersion=self.account.active(self.arn)['CurrentVersion'],
            TargetBrokerEBSVolumeInfo=[{'KafkaBrokerNodeId': 'ALL', 'VolumeSizeGB': 12}],
        )
        self.assert_recovers()

    def test_deleting_data_and_auto_scaling_make_space(self):
        self.ctl('topic', 'alter', 'bulk', '--config', f'retention.bytes={980 * 2**20}')
        self.assert_recovers()
        self.ctl('topic', 'alter', 'bulk', '--config', 'retention.bytes=-1')
        self.create('extra')
        self.fill('extra')
        self.ctl('topic', 'delete', 'extra', '--yes')
        self.assert_recovers()

        self.fill('bulk')
        for broker in self.bootstrap.split(','):  # Only the leader accepts it.
            with RawConnection(broker) as connection:
                connection.response_fields(
                    'DeleteRecords',
                    1,
                    'error_code',
                    name='bulk',
                    partition_index=0,
                    offset=100,
                    timeout_ms=30000,
                )
        self.assert_recovers()

        self.fill('bulk')
        now, hour = datetime.datetime.now(datetime.timezone.utc), datetime.timedelta(hours=1)
        cloudwatch = self.account.client('cloudwatch')
        until(
            lambda: any(
                point['Maximum'] >= 100
                for point in cloudwatch.get_metric_statistics(
                    Namespace='AWS/Kafka',
                    MetricName='KafkaDataLogsDiskUsed',
                    StartTime=now - hour,
                    EndTime=now + hour,
                    Period=60,
                    Statistics=['Maximum'],
                    Dimensions=[
                        {'Name': 'Cluster Name', 'Value': 'small'},
                        {'Name': 'Broker ID', 'Value': '1'},
                    ],
                )['Datapoints']
            ),
            'the metric is 100',
        )
        scaling = self.account.client('application-autoscaling')
        target = {
            'ServiceNamespace': 'kafka',
            'ResourceId': self.arn,
            'ScalableDimension': 'kafka:broker-storage:VolumeSize',
        }
        scaling.register_scalable_target(**target, MinCapacity=1, MaxCapacity=20)
        scaling.put_scaling_policy(
            **target,
            PolicyName='grow',
            PolicyType='TargetTrackingScaling',
            TargetTrackingScalingPolicyConfiguration={
                'TargetValue': 80,
                'PredefinedMetricSpecification': {'PredefinedMetricType': 'KafkaBrokerStorageUtilization'},
            },
        )
        self.assert_recovers()

    def test_tiering_can_start_while_all_volumes_are_full(self):
        self.ctl(
            'topic',
            'alter',
            'bulk',
            '--config',
            'remote.storage.enable=true',
            '--config',
            'local.retention.bytes=1',
        )
        self.assert_recovers()
        self.assert_nothing_lost()


if __name__ == '__main__':
    unittest.main()
