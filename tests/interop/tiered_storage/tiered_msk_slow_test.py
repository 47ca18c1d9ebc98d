"""Tiered storage through the MSK API: AWS's tutorial, UpdateStorage, strict mode, export and replication."""

import base64
import json
import pathlib
import types
import unittest

from harness import aws
from harness.raw_client import ctl_output
from harness.server import Folder
from harness.tiered_storage import (
    SEGMENT_BYTES,
    await_offloaded,
    fill,
    local_starts,
    read,
    remote_segments,
    until,
)

TIERED = {'remote.storage.enable': 'true', 'segment.bytes': SEGMENT_BYTES, 'local.retention.bytes': 1}
DISABLED = {'remote.storage.enable': 'false', 'remote.log.msk.disable.policy': 'Delete'}


def encoded(configs):
    return base64.b64encode(json.dumps(configs).encode()).decode()


class TieredMskTest(unittest.TestCase):
    def setUp(self):
        self.account = self.enterContext(aws.Account(self.enterContext(Folder())))

    def cluster(self, name, **request):
        """Returns the ARN, and the members of a Server that the helpers use."""
        arn = self.account.create(name, Provisioned=aws.provisioned(**aws.PLAIN, **request))
        return types.SimpleNamespace(
            arn=arn, bootstrap=self.account.brokers(arn), ready={'data_dir': self.account.data_dir(name)}
        )

    def create(self, cluster, topic, configs, replicas=2):
        self.account.kafka.create_topic(
            ClusterArn=cluster.arn,
            TopicName=topic,
            PartitionCount=1,
            ReplicationFactor=replicas,
            Configs=encoded(configs),
        )

    def alter(self, cluster, topic, configs):
        self.account.kafka.update_topic(ClusterArn=cluster.arn, TopicName=topic, Configs=encoded(configs))

    def configs(self, arn, topic):
        until(
            lambda: self.account.kafka.list_topics(ClusterArn=arn, TopicNameFilter=topic)['Topics'],
            f'{topic} exists',
        )
        return json.loads(
            base64.b64decode(self.account.kafka.describe_topic(ClusterArn=arn, TopicName=topic)['Configs'])
        )

    def storage_mode(self, arn):
        return self.account.active(arn)['Provisioned']['StorageMode']

    def follow_the_tutorial(self, version):
        cluster = self.cluster('tutorial', KafkaVersion=version, StorageMode='TIERED')
        self.create(cluster, 'orders', TIERED, replicas=1)
        records = fill(cluster, 'orders')
        await_offloaded(cluster, 'orders')
        # The new follower needs a ListOffsets version that clients of 2.8 are not offered.
        ctl_output(cluster.ready['data_dir'], 'reassign', 'orders', '0', '1,2')
        until(
            lambda: len(starts := local_starts(cluster, 'orders')) == 2 and min(starts) >= 250,
            'the follower has only the local part',
        )
        self.assertTrue(read(cluster, 'orders', len(records)) == records)

        self.assertIn(
            'disable.policy=Delete',
            aws.expect_error(self.alter, cluster, 'orders', {'remote.storage.enable': 'false'})[2],
        )
        self.assertTrue(remote_segments(cluster, 'orders'))
        self.alter(cluster, 'orders', DISABLED)
        until(lambda: not remote_segments(cluster, 'orders'), 'the remote segments are deleted')
        until(
            lambda: self.configs(cluster.arn, 'orders').items() >= DISABLED.items(), 'the policy is described'
        )
        self.assertIn('cannot enable it again', aws.expect_error(self.alter, cluster, 'orders', TIERED)[2])

    def test_the_tutorial_works_with_kafka_3_6(self):
        self.follow_the_tutorial('3.6.0')

    def test_the_tutorial_works_with_kafka_2_8_tiered(self):
        self.follow_the_tutorial('2.8.2.tiered')

    def test_update_storage_tiers_existing_records(self):
        cluster = self.cluster('shop')
        self.create(cluster, 'orders', {'segment.bytes': SEGMENT_BYTES})
        records = fill(cluster, 'orders')
        self.assertIn('disabled in the broker', aws.expect_error(self.alter, cluster, 'orders', TIERED)[2])

        update = lambda mode: self.account.kafka.update_storage(
            ClusterArn=cluster.arn,
            CurrentVersion=self.account.active(cluster.arn)['CurrentVersion'],
            StorageMode=mode,
        )
        update('TIERED')
        self.assertEqual(self.storage_mode(cluster.arn), 'TIERED')
        self.assertEqual(self.configs(cluster.arn, 'orders')['unclean.leader.election.enable'], 'false')

        self.alter(cluster, 'orders', TIERED)
        await_offloaded(cluster, 'orders')
        self.assertTrue(read(cluster, 'orders', len(records)) == records)

        self.assertIn('cannot be turned off', aws.expect_error(update, 'LOCAL')[2])

    def test_the_minimums_follow_strict_mode(self):
        self.account.call_raw('PutSettings', strict=True)
        cluster = self.cluster('strict', StorageMode='TIERED')
        self.assertIn('48 MiB', aws.expect_error(self.create, cluster, 'small', TIERED)[2])
        self.create(cluster, 'tutorial', {'remote.storage.enable': 'true', 'local.retention.ms': 100000})
        self.assertEqual(self.configs(cluster.arn, 'tutorial')['segment.bytes'], '134217728')
        self.assertIn(
            '3 days', aws.expect_error(self.alter, cluster, 'tutorial', {'retention.ms': 200000})[2]
        )
        self.account.call_raw('PutSettings', strict=False)
        self.create(cluster, 'small', TIERED)

    def test_express_and_serverless_have_no_tiered_storage(self):
        express = aws.provisioned(
            3,
            StorageMode='TIERED',
            BrokerNodeGroupInfo={'InstanceType': 'express.m7g.large', 'ClientSubnets': aws.SUBNETS},
        )
        self.assertIn(
            'Standard brokers', aws.expect_error(self.account.create, 'express', Provisioned=express)[2]
        )
        arn = self.account.create('serverless', Serverless=aws.SERVERLESS)
        self.assertIn(
            'serverless',
            aws.expect_error(
                self.account.kafka.update_storage, ClusterArn=arn, CurrentVersion='1', StorageMode='TIERED'
            )[2],
        )

    def test_tiering_that_is_enabled_outside_the_api_is_described_and_exported(self):
        cluster = self.cluster('original')
        ctl_output(cluster.ready['data_dir'], 'cluster', 'tiered-storage', 'enable', '--yes')
        until(lambda: self.storage_mode(cluster.arn) == 'TIERED', 'the storage mode is TIERED')

        self.create(cluster, 'orders', TIERED)
        fill(cluster, 'orders')
        await_offloaded(cluster, 'orders')

        for tool in 'terraform', 'cloudformation':
            text = self.account.call_raw('ExportCluster', clusterArn=cluster.arn, tool=tool)['text']
            self.assertNotIn('__remote_log_metadata', text)
            arn = self.account.call_raw('ImportCluster', text=text.replace('original', tool))['clusterArn']
            self.assertEqual(self.storage_mode(arn), 'TIERED')
            self.assertEqual(self.configs(arn, 'orders')['remote.storage.enable'], 'true')

    def test_delete_cluster_empties_the_remote_store(self):
        cluster, store = self.cluster('shop'), pathlib.Path(self.account.folder, 'segments')
        ctl_output(
            cluster.ready['data_dir'],
            'cluster',
            'tiered-storage',
            'enable',
            '--remote-store',
            str(store),
            '--yes',
        )

        self.create(cluster, 'orders', TIERED)
        fill(cluster, 'orders')
        await_offloaded(cluster, 'orders')
        self.assertTrue(list(store.rglob('*.log')))

        self.account.kafka.delete_cluster(ClusterArn=self.account.active(cluster.arn)['ClusterArn'])
        until(lambda: not self.account.kafka.list_clusters_v2()['ClusterInfoList'], 'the cluster is deleted')
        self.assertEqual(list(store.rglob('*.log')), [])
        self.assertFalse(pathlib.Path(cluster.ready['data_dir']).exists())

    def test_a_replicator_copies_remote_records_and_never_turns_tiering_off(self):
        source, tiered, local = (
            self.cluster('source', StorageMode='TIERED'),
            self.cluster('tiered', StorageMode='TIERED'),
            self.cluster('local'),
        )
        self.create(source, 'orders', TIERED)
        records = fill(source, 'orders')
        await_offloaded(source, 'orders')

        for target, enabled in (tiered, 'true'), (local, 'false'):
            self.account.kafka.create_replicator(
                ReplicatorName=f'tiered-{enabled}',
                ServiceExecutionRoleArn=self.account.service_role(),
                KafkaClusters=[
                    {'AmazonMskCluster': {'MskClusterArn': end.arn}, 'VpcConfig': {'SubnetIds': aws.SUBNETS}}
                    for end in (source, target)
                ],
                ReplicationInfoList=[
                    {
                        'SourceKafkaClusterArn': source.arn,
                        'TargetKafkaClusterArn': target.arn,
                        'TargetCompressionType': 'NONE',
                        'TopicReplication': {
                            'TopicsToReplicate': ['.*'],
                            'StartingPosition': {'Type': 'EARLIEST'},
                            'TopicNameConfiguration': {'Type': 'IDENTICAL'},
                        },
                        'ConsumerGroupReplication': {'ConsumerGroupsToReplicate': ['.*']},
                    }
                ],
            )
            self.assertEqual(self.configs(target.arn, 'orders')['remote.storage.enable'], enabled)
            self.assertTrue(
                [record[:2] for record in read(target, 'orders', len(records))]
                == [record[:2] for record in records]
            )

        self.alter(source, 'orders', {**DISABLED, 'retention.ms': -1})
        configs = until(
            lambda: (now := self.configs(tiered.arn, 'orders'))['retention.ms'] == '-1' and now,
            'the configs are copied',
        )
        self.assertEqual(configs['remote.storage.enable'], 'true')


if __name__ == '__main__':
    unittest.main()
