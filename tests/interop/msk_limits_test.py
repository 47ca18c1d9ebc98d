#!/usr/bin/env python3
"""Serverless and Express hold clients to their quotas: counts always, rates when they are enforced."""
import os
import time
import unittest

import aws
import confluent_kafka
from aws_msk_iam_sasl_signer import MSKAuthTokenProvider
from by_hand import until
from confluent_kafka.admin import AdminClient, ConfigResource, NewPartitions, NewTopic
from msk_iam_test import WithIam

INVALID_REQUEST, THROTTLING_QUOTA_EXCEEDED = 42, 89


class Limits(unittest.TestCase):
    enter = WithIam.enter

    @classmethod
    def setUpClass(cls):
        aws.serve(cls)
        os.environ.update(cls.account.root)

    def serverless(self, name, enforce=False):
        """The settings of a client."""
        self.account.own('PutSettings', enforce=enforce)
        arn = self.account.create(name, Serverless=aws.SERVERLESS)
        self.addCleanup(self.kafka.delete_cluster, ClusterArn=arn)
        self.brokers = self.account.brokers(arn, 'SaslIam')
        return {'bootstrap.servers': self.brokers, 'security.protocol': 'SASL_SSL', 'sasl.mechanism': 'OAUTHBEARER',
                'ssl.ca.location': self.account.authority,
                'oauth_cb': lambda _: (MSKAuthTokenProvider.generate_auth_token(aws.REGION)[0], time.time() + 600)}

    def make(self, name, partitions):
        return self.enter(self.account.root).told('CreateTopics', 7, 'error_code', name=name, num_partitions=partitions, replication_factor=3,
                                                  assignments=[], configs=[], timeout_ms=30000)[0]

    def test_serverless_keeps_three_copies_its_own_settings_and_so_many_partitions(self):
        admin, compact = AdminClient(self.serverless('topics')), {'cleanup.policy': 'compact'}
        admin.poll(0)
        told = admin.create_topics([NewTopic('one', 1, 1), NewTopic('wide', 2400, 3), NewTopic('tuned', 1, 3, config={'segment.ms': '60000'}),
                                    NewTopic('table', 2, 3, config=compact), NewTopic('tables', 119, 3, config=compact)])
        self.assertEqual({name for name, one in told.items() if 'Serverless' in str(one.exception(60))}, {'wide', 'tuned', 'tables'})
        self.assertIn('compacted', str(admin.create_partitions([NewPartitions('table', 121)])['table'].exception(60)))
        self.assertEqual(len(until(lambda: admin.list_topics('one', 30).topics['one'].partitions, 'the topic')[0].replicas), 3)

        table = ConfigResource('topic', 'table', set_config={'retention.ms': '7654321'})
        admin.alter_configs([table])[table].result(60)
        settings = lambda: {key: one.value for key, one in admin.describe_configs([table])[table].result(60).items()}
        self.assertEqual(until(lambda: (now := settings())['retention.ms'] == '7654321' and now, 'the setting')['cleanup.policy'], 'compact')

    def test_serverless_has_room_for_five_hundred_groups(self):
        self.serverless('groups')
        self.make('t', 1)
        first, lines = self.enter(self.account.root), {}

        def ask(api, version, group, **values):
            host = until(lambda: first.told('FindCoordinator', 1, 'host', key=group)[0], 'a coordinator').decode()
            lines[host] = lines.get(host) or self.enter(self.account.root, f'{host}:9098')
            return lines[host].told(api, version, 'error_code', group_id=group, **values)[0]

        def join(group):
            return ask('JoinGroup', 5, group, session_timeout_ms=60000, protocol_type='consumer', name='range')
        for number in range(500):
            if number == 499:
                self.assertNotEqual(join('g499'), INVALID_REQUEST)
            until(lambda: ask('OffsetCommit', 2, f'g{number}', name='t', generation_id_or_member_epoch=-1) == 0, 'a commit')
        self.assertEqual((join('more') == INVALID_REQUEST, join('g0') == INVALID_REQUEST), (True, False))
        self.assertEqual(ask('DeleteGroups', 0, 'g1', groups_names='g1'), 0)
        until(lambda: join('more') != INVALID_REQUEST, 'room again')

    def test_enforced_serverless_holds_back_a_busy_partition_and_who_makes_many(self):
        settings, waits = self.serverless('rates', enforce=True), []
        self.assertEqual([self.make('first', 1), self.make('many', 270), self.make('more', 1)], [0, 0, THROTTLING_QUOTA_EXCEEDED])
        producer = confluent_kafka.Producer({**settings, 'throttle_cb': lambda it: waits.append(it.throttle_time)})
        for _ in range(20):  # a third of what a broker may take in a second
            producer.produce('first', bytes(900_000))
        self.assertEqual(producer.flush(60), 0)
        self.assertTrue(any(waits))

    def test_enforced_serverless_takes_no_more_requests_and_connections_than_its_rates(self):
        self.serverless('eager', enforce=True)
        line = self.enter(self.account.root)
        for deed, each_second in (line.is_heard, 5000), (lambda: self.enter(self.account.root), 33):
            begun = time.monotonic()
            self.assertTrue(all(deed() for _ in range(3 * each_second)))
            self.assertGreater(time.monotonic() - begun, 1.9)  # one second's worth is credit

    def test_express_keeps_three_copies(self):
        request = aws.provisioned(3, **aws.PLAIN)
        request['BrokerNodeGroupInfo'] = {'InstanceType': 'express.m7g.large', 'ClientSubnets': aws.SUBNETS}
        arn = self.account.create('express', Provisioned=request)
        self.kafka.create_topic(ClusterArn=arn, TopicName='one', PartitionCount=1, ReplicationFactor=1)
        self.assertEqual(self.kafka.describe_topic(ClusterArn=arn, TopicName='one')['ReplicationFactor'], 3)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
