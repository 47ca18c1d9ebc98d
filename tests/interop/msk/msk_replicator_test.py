"""Tests MSK Replicator. A consumer that fails over to the target must resume at its position, even after the
account was killed.
"""

import base64
import contextlib
import json
import pathlib
import threading
import time
import unittest

import confluent_kafka
from confluent_kafka import TopicPartition

from harness import aws, clients
from harness.aws import Account
from harness.msk_replicator import replicate
from harness.raw_client import ctl_output
from harness.server import Folder
from harness.waiting import until


def with_retries(action):
    """Retries `action` until the coordinator is available, because librdkafka does not, and returns its
    result.
    """

    def attempt():
        with contextlib.suppress(confluent_kafka.KafkaException):
            return [action()]

    return until(attempt, 'a coordinator')[0]


def close_or_abandon(consumer):
    """librdkafka's close() has no timeout and can block forever (its issues 3740 and 4519). No test here
    depends on it.
    """
    closing = threading.Thread(target=consumer.close, daemon=True)
    closing.start()
    closing.join(10)


class Replicator(unittest.TestCase):
    def write(self, brokers, *values):
        """Produces in a transaction. Its marker is not replicated,
        so the source and target offsets differ.
        """
        producer = confluent_kafka.Producer({'bootstrap.servers': brokers, 'transactional.id': 'writer'})
        producer.init_transactions(60)
        producer.begin_transaction()
        for value in values:
            producer.produce('orders', value)
        producer.commit_transaction(60)

    def consumer(self, brokers, group):
        consumer = confluent_kafka.Consumer(
            {'bootstrap.servers': brokers, 'group.id': group, 'enable.auto.commit': False, 'log_level': 0}
        )
        self.clients.callback(close_or_abandon, consumer)
        return consumer

    @contextlib.contextmanager
    def account(self, folder):
        """Closes the consumers before the account, because librdkafka may hang when their
        brokers are gone.
        """
        with Account(folder) as account, self.clients:
            yield account

    def setUp(self):
        self.clients = self.enterContext(contextlib.ExitStack())

    def test_a_replicator_has_only_the_rights_of_a_role_that_its_creator_may_pass(self):
        with Folder() as folder, self.account(folder) as account:
            source, target = (
                account.create(end, Provisioned=aws.provisioned(**aws.PLAIN)) for end in ('east', 'west')
            )
            for topic in 'hidden', 'orders', 'payroll':
                account.kafka.create_topic(
                    ClusterArn=source, TopicName=topic, PartitionCount=1, ReplicationFactor=2
                )

            iam = account.client('iam')
            iam.create_user(UserName='alice')
            alice = aws.keys_of(iam.create_access_key(UserName='alice')['AccessKey'])
            for role, service in ('copier', 'kafka.amazonaws.com'), ('lambda', 'lambda.amazonaws.com'):
                iam.create_role(
                    RoleName=role,
                    AssumeRolePolicyDocument=json.dumps(
                        {
                            'Statement': {
                                'Effect': 'Allow',
                                'Action': 'sts:AssumeRole',
                                'Principal': {'Service': service},
                                'Condition': {'StringEquals': {'aws:SourceAccount': '000000000000'}},
                            }
                        }
                    ),
                )

            create = lambda role: replicate(
                account, 'copies', source, target, role, alice, TopicNameConfiguration={'Type': 'IDENTICAL'}
            )
            iam.put_user_policy(
                UserName='alice', PolicyName='msk', PolicyDocument=aws.policy(('Allow', 'kafka:*', '*'))
            )
            self.assertIn('iam:PassRole', aws.expect_error(create, 'copier')[2])

            iam.put_user_policy(
                UserName='alice',
                PolicyName='pass',
                PolicyDocument=json.dumps(
                    {
                        'Statement': {
                            'Effect': 'Allow',
                            'Action': 'iam:PassRole',
                            'Resource': '*',
                            'Condition': {'StringEquals': {'iam:PassedToService': 'kafka.amazonaws.com'}},
                        }
                    }
                ),
            )
            self.assertIn('does not exist', aws.expect_error(create, 'missing')[2])
            self.assertIn('trust policy', aws.expect_error(create, 'lambda')[2])

            arn = create('copier')
            reported = lambda: (
                account.kafka.describe_replicator(ReplicatorArn=arn).get('StateInfo', {}).get('Message', '')
            )
            copies = lambda: [
                topic['TopicName'] for topic in account.kafka.list_topics(ClusterArn=target)['Topics']
            ]
            until(lambda: 'kafka-cluster:Connect' in reported(), 'a role without rights is reported')

            iam.put_role_policy(
                RoleName='copier',
                PolicyName='own',
                PolicyDocument=aws.policy(
                    ('Allow', 'kafka-cluster:*', '*'),
                    ('Deny', 'kafka-cluster:ReadData', 'arn:aws:kafka:*/payroll'),
                    ('Deny', 'kafka-cluster:DescribeTopic', 'arn:aws:kafka:*/hidden'),
                ),
            )
            until(
                lambda: copies() and 'kafka-cluster:ReadData' in reported(),
                'one topic is copied and one is denied',
            )
            self.assertEqual(copies(), ['orders'])

    def test_bidirectional_replication_reverts_no_config_change_and_reports_lag(self):
        with Folder() as folder, self.account(folder) as account:
            both = [account.create(end, Provisioned=aws.provisioned(**aws.PLAIN)) for end in ('east', 'west')]
            for name, ends in ('there', both), ('back', both[::-1]):
                replicate(account, name, *ends, TopicNameConfiguration={'Type': 'IDENTICAL'})

            account.kafka.create_topic(
                ClusterArn=both[0], TopicName='orders', PartitionCount=1, ReplicationFactor=2
            )
            until(
                lambda: account.kafka.list_topics(ClusterArn=both[1], TopicNameFilter='orders')['Topics'],
                'the copy',
            )

            for turn, arn in enumerate((both[0], both[1], both[1], both[0])):
                setting = b'retention.ms=765432%d' % turn
                account.kafka.update_topic(
                    ClusterArn=arn, TopicName='orders', Configs=base64.b64encode(setting).decode()
                )
                until(
                    lambda: all(
                        b'"%s"' % setting.replace(b'=', b'":"')
                        in base64.b64decode(
                            account.kafka.describe_topic(ClusterArn=item, TopicName='orders')['Configs']
                        )
                        for item in both
                    ),
                    setting,
                )

            ctl_output(account.data_dir('west'), 'cluster', 'stop', '--yes')
            self.write(account.brokers(both[0]), 'a', 'b')

            cloudwatch = account.client('cloudwatch')
            metric = cloudwatch.list_metrics(Dimensions=[{'Name': 'ReplicatorName', 'Value': 'there'}])[
                'Metrics'
            ][0]
            lags = lambda: cloudwatch.get_metric_statistics(
                **metric, StartTime=time.time() - 60, EndTime=time.time(), Period=1, Statistics=['Maximum']
            )
            until(
                lambda: [item['Maximum'] for item in lags()['Datapoints'][-1:]] == [3],
                'two records and their marker wait',
            )

    def test_a_rejected_record_is_reported_and_earlier_records_are_copied_once(self):
        with Folder() as folder, self.account(folder) as account:
            both = [
                account.create(end, Provisioned=aws.provisioned(**aws.PLAIN)) for end in ('roomy', 'tight')
            ]
            limit = lambda size: base64.b64encode(b'max.message.bytes=%d' % size).decode()
            for arn, size in zip(both, (50000, 1000)):
                account.kafka.create_topic(
                    ClusterArn=arn,
                    TopicName='orders',
                    PartitionCount=1,
                    ReplicationFactor=2,
                    Configs=limit(size),
                )
            self.write(account.brokers(both[0]), 'a', bytes(20000), 'c')

            replicate(
                account,
                'stuck',
                *both,
                TopicNameConfiguration={'Type': 'IDENTICAL'},
                CopyTopicConfigurations=False,
            )
            arn = account.kafka.list_replicators()['Replicators'][0]['ReplicatorArn']
            state_message = lambda: (
                account.kafka.describe_replicator(ReplicatorArn=arn).get('StateInfo', {}).get('Message', '')
            )
            until(lambda: 'orders-0' in state_message(), 'the error is reported')

            account.kafka.update_topic(ClusterArn=both[1], TopicName='orders', Configs=limit(50000))
            until(lambda: not state_message(), 'it goes on')
            self.assertEqual(
                clients.watermarks(self.consumer(account.brokers(both[1]), 'none'), 'orders')[1], 3
            )

    def test_starting_from_latest_skips_existing_records(self):
        with Folder() as folder, self.account(folder) as account:
            both = [
                account.create(end, Provisioned=aws.provisioned(**aws.PLAIN)) for end in ('here', 'there')
            ]
            for arn in both:
                account.kafka.create_topic(
                    ClusterArn=arn, TopicName='orders', PartitionCount=1, ReplicationFactor=2
                )
            self.assertTrue(
                account.info(both[0])['Provisioned']['EncryptionInfo']['EncryptionAtRest'][
                    'DataVolumeKMSKeyId'
                ].endswith('aws/kafka')
            )

            self.write(account.brokers(both[0]), 'old', 'old')
            replicate(
                account, 'late', *both, TopicNameConfiguration={'Type': 'IDENTICAL'}, StartingPosition={}
            )

            described = lambda: account.kafka.describe_replicator(
                ReplicatorArn=account.kafka.list_replicators()['Replicators'][0]['ReplicatorArn']
            )
            until(lambda: described()['ReplicatorState'] == 'RUNNING', 'it runs')
            self.assertEqual(
                described()['ReplicationInfoList'][0]['TopicReplication']['StartingPosition'],
                {'Type': 'LATEST'},
            )

            self.write(account.brokers(both[0]), 'new')
            copy = self.consumer(account.brokers(both[1]), 'none')
            self.assertEqual(until(lambda: clients.watermarks(copy, 'orders')[1], 'a copy'), 1)

    def test_a_config_that_an_older_target_lacks_is_left_out(self):
        with Folder() as folder, self.account(folder) as account:
            source, target = (
                account.create(end, Provisioned=aws.provisioned(**aws.PLAIN, KafkaVersion=version))
                for end, version in (('newer', '4.1.x.kraft'), ('older', '2.8.1'))
            )
            account.kafka.create_topic(
                ClusterArn=source,
                TopicName='orders',
                PartitionCount=1,
                ReplicationFactor=2,
                Configs=base64.b64encode(b'compression.zstd.level=5\nretention.ms=7654321').decode(),
            )
            self.assertIsNone(aws.round_trip(account.brokers(source), 'orders'))

            replicate(account, 'down', source, target, TopicNameConfiguration={'Type': 'IDENTICAL'})
            until(
                lambda: account.kafka.list_topics(ClusterArn=target, TopicNameFilter='orders')['Topics'],
                'the copy',
            )
            self.assertIn(
                b'"7654321"',
                base64.b64decode(
                    account.kafka.describe_topic(ClusterArn=target, TopicName='orders')['Configs']
                ),
            )

            copy = self.consumer(account.brokers(target), 'none')
            until(lambda: with_retries(lambda: clients.watermarks(copy, 'orders'))[1] == 1, 'its record')

    def test_records_written_after_source_truncation_are_copied(self):
        with Folder() as folder, self.account(folder) as account:
            both = [
                account.create(end, Provisioned=aws.provisioned(**aws.PLAIN)) for end in ('loses', 'keeps')
            ]
            source_brokers, target_brokers, ctl = (
                *map(account.brokers, both),
                lambda *args: ctl_output(account.data_dir('loses'), *args),
            )
            account.kafka.create_topic(
                ClusterArn=both[0], TopicName='orders', PartitionCount=1, ReplicationFactor=2
            )
            replicate(account, 'copies', *both, TopicNameConfiguration={'Type': 'IDENTICAL'})

            reader, written = self.consumer(target_brokers, 'none'), []
            for faults, values in (
                ((), [b'a']),
                ((('kill', 2),), [b'lost'] * 3),
                ((('kill', 1), ('start', 2)), [b'b', b'c', b'd', b'e']),
            ):
                for fault in faults:
                    ctl('fault', 'broker', *fault)

                producer = confluent_kafka.Producer(
                    {'bootstrap.servers': source_brokers, 'enable.idempotence': True, 'log_level': 0}
                )
                for value in values:
                    producer.produce('orders', value)
                self.assertEqual(producer.flush(60), 0)

                written += values
                until(
                    lambda: with_retries(lambda: clients.watermarks(reader, 'orders'))[1] >= len(written),
                    values,
                )

            reader.assign([TopicPartition('orders', 0, 0)])
            self.assertEqual([item.value() for item in reader.consume(len(written), 60)], written)

    def test_group_offsets_acls_and_config_changes_are_replicated(self):
        with Folder() as folder:
            account = Account(folder).start()
            self.addCleanup(account.kill)

            source, target = (
                account.create(end, Provisioned=aws.provisioned(**aws.PLAIN)) for end in ('Source', 'Target')
            )
            source_brokers, target_brokers = account.brokers(source), account.brokers(target)
            account.kafka.create_topic(
                ClusterArn=source, TopicName='orders', PartitionCount=1, ReplicationFactor=2
            )
            self.write(source_brokers, 'a', 'b')
            self.write(source_brokers, 'c', 'd')

            replicate(account, 'copies', source, target)
            copy = until(
                lambda: account.kafka.list_topics(ClusterArn=target, TopicNameFilter='Source')['Topics'],
                'the copy',
            )[0]['TopicName']
            reader = self.consumer(target_brokers, 'billing')
            until(lambda: with_retries(lambda: clients.watermarks(reader, copy))[1] == 4, 'its records')

            until(
                lambda: '"syncs"' in pathlib.Path(folder, 'account.json').read_text(),
                'the offset syncs are saved',
            )
            account.kill()

            with self.account(folder) as account:
                left_out = 'apart', '_confluent-ksql-default_query_A'
                for group in *left_out, 'billing':
                    consumer = self.consumer(source_brokers, group)
                    with_retries(
                        lambda: consumer.commit(offsets=[TopicPartition('orders', 0, 4)], asynchronous=False)
                    )  # "d" is next

                committed = lambda consumer: (
                    with_retries(lambda: consumer.committed([TopicPartition(copy, 0)], 60))[0].offset
                )
                until(lambda: committed(reader) >= 0, 'the group is copied')
                reader.assign([TopicPartition(copy, 0, committed(reader))])
                self.assertEqual(reader.poll(60).value(), b'd')
                for group in left_out:
                    self.assertLess(committed(self.consumer(target_brokers, group)), 0)

                account.kafka.update_topic(
                    ClusterArn=source,
                    TopicName='orders',
                    Configs=base64.b64encode(b'retention.ms=7654321').decode(),
                )
                for principal, operation in ('writer', 'write'), ('reader', 'read'):
                    ctl_output(
                        account.data_dir('Source'),
                        'acl',
                        'allow',
                        '--principal',
                        principal,
                        '--operation',
                        operation,
                        '--topic',
                        'orders',
                    )

                until(
                    lambda: (
                        b'"7654321"'
                        in base64.b64decode(
                            account.kafka.describe_topic(ClusterArn=target, TopicName=copy)['Configs']
                        )
                    ),
                    'the setting',
                )
                acls = until(
                    lambda: (
                        'User:reader' in (listed := ctl_output(account.data_dir('Target'), 'acl', 'list'))
                        and listed
                    ),
                    'the ACL',
                )
                self.assertEqual((copy in acls, 'User:writer' in acls), (True, False))


if __name__ == '__main__':
    unittest.main(warnings='ignore')
