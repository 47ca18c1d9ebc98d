#!/usr/bin/env python3
"""A consumer that fails over to what a replicator has copied goes on where it was, also after the account was killed."""
import base64
import pathlib
import unittest

import aws
import clients
import confluent_kafka
from aws import Account
from by_hand import owner, until
from confluent_kafka import TopicPartition
from server import Folder


class Replicator(unittest.TestCase):
    def write(self, brokers, *values):
        """In a transaction, whose marker the copy does not have."""
        producer = confluent_kafka.Producer({'bootstrap.servers': brokers, 'transactional.id': 'writer'})
        producer.init_transactions(60)
        producer.begin_transaction()
        for value in values:
            producer.produce('orders', value)
        producer.commit_transaction(60)

    def consumer(self, brokers, group):
        consumer = confluent_kafka.Consumer({'bootstrap.servers': brokers, 'group.id': group, 'enable.auto.commit': False, 'log_level': 0})
        self.addCleanup(consumer.close)
        return consumer

    def test_groups_acls_and_later_settings_follow_the_records(self):
        with Folder() as folder:
            account = Account(folder).start()
            self.addCleanup(account.kill)
            ends = {f'{end}KafkaClusterArn': account.create(end, Provisioned=aws.provisioned(**aws.PLAIN)) for end in ('Source', 'Target')}
            source, target = ends.values()
            here, there = account.brokers(source), account.brokers(target)
            account.kafka.create_topic(ClusterArn=source, TopicName='orders', PartitionCount=1, ReplicationFactor=2)
            self.write(here, 'a', 'b')
            self.write(here, 'c', 'd')
            account.kafka.create_replicator(
                ReplicatorName='copies', ServiceExecutionRoleArn='arn:aws:iam::000000000000:role/any',
                KafkaClusters=[{'AmazonMskCluster': {'MskClusterArn': one}, 'VpcConfig': {'SubnetIds': aws.SUBNETS}} for one in ends.values()],
                ReplicationInfoList=[{**ends, 'TargetCompressionType': 'NONE',
                                      'TopicReplication': {'TopicsToReplicate': ['.*'], 'StartingPosition': {'Type': 'EARLIEST'}},
                                      'ConsumerGroupReplication': {'ConsumerGroupsToReplicate': ['.*'], 'ConsumerGroupsToExclude': ['apart']}}])
            copy = until(lambda: account.kafka.list_topics(ClusterArn=target, TopicNameFilter='Source')['Topics'], 'the copy')[0]['TopicName']
            reader = self.consumer(there, 'billing')
            until(lambda: clients.watermarks(reader, copy)[1] == 4, 'its records')
            until(lambda: '"syncs"' in pathlib.Path(folder, 'account.json').read_text(), 'they are in the books')
            account.kill()
            with Account(folder) as account:
                for group in 'apart', 'billing':
                    self.consumer(here, group).commit(offsets=[TopicPartition('orders', 0, 4)], asynchronous=False)  # "d" is next
                committed = lambda consumer: consumer.committed([TopicPartition(copy, 0)], 60)[0].offset
                until(lambda: committed(reader) >= 0, 'the group is copied')
                reader.assign([TopicPartition(copy, 0)])
                self.assertEqual(reader.poll(60).value(), b'd')
                self.assertLess(committed(self.consumer(there, 'apart')), 0)

                account.kafka.update_topic(ClusterArn=source, TopicName='orders', Configs=base64.b64encode(b'retention.ms=7654321').decode())
                for principal, operation in ('writer', 'write'), ('reader', 'read'):
                    owner(account.data_dir('Source'), 'acl', 'allow', '--principal', principal, '--operation', operation, '--topic', 'orders')
                until(lambda: b'=7654321' in base64.b64decode(account.kafka.describe_topic(ClusterArn=target, TopicName=copy)['Configs']), 'the setting')
                acls = until(lambda: 'User:reader' in (listed := owner(account.data_dir('Target'), 'acl', 'list')) and listed, 'the ACL')
                self.assertEqual((copy in acls, 'User:writer' in acls), (True, False))


if __name__ == '__main__':
    unittest.main(warnings='ignore')
