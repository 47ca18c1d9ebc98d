"""Tests IAM policies for each action, resource and effect against every version of every API that a broker
advertises.
"""

import unittest

from harness import aws, schema
from harness.msk_iam import WithIam
from harness.waiting import until

NOT_AUTHORIZED = {29, 30, 31, 53}
# Every request is about the topic, the group and the transactional id "t".
DEFAULT_FIELDS = dict.fromkeys(
    (
        'name',
        'topic',
        'topic_name',
        'topic_names',
        'group_id',
        'group_ids',
        'groups',
        'groups_names',
        'key',
        'coordinator_keys',
        'transactional_ids',
        'resource_name',
        'member_id',
        'topics',
    ),
    't',
)
DEFAULT_FIELDS.update(
    acks=1,
    validate_only=True,
    timeout_ms=1000,
    timeout=1000,
    response_partition_limit=9,
    transaction_timeout_ms=1000,
    protocol_type='consumer',
    group_state='t',
)
TRANSACTION = {'transactional_id': 't'}
TOPIC_RESOURCE, BROKER_RESOURCE = (
    {'resource_type': 2, 'configs': []},
    {'resource_type': 4, 'resource_name': '', 'configs': []},
)
GROUP_RESOURCE = {'resource_type': 32, 'configs': []}
ANY_ACL = dict.fromkeys(
    ('resource_type', 'resource_type_filter', 'pattern_type_filter', 'operation', 'permission_type'), 1
)
# Maps an action to its resource type and the APIs that need it. `versions` excludes versions that cannot
# report the error or that only brokers use.
APIS_BY_ACTION = {
    'DescribeCluster': (
        'cluster',
        [
            'DescribeQuorum',
            'DescribeUserScramCredentials',
            'ListPartitionReassignments',
            ('DescribeAcls', ANY_ACL),
            ('DescribeLogDirs', {'versions': range(3, 99)}),
        ],
    ),
    'AlterCluster': (
        'cluster',
        [
            'AlterPartitionReassignments',
            'AlterReplicaLogDirs',
            'AlterUserScramCredentials',
            ('ElectLeaders', {'topic_partitions': 't'}),
            'UnregisterBroker',
            'UpdateFeatures',
            'WriteTxnMarkers',
            ('DeleteAcls', ANY_ACL),
            (
                'CreateAcls',
                {
                    'resource_type': 2,
                    'resource_pattern_type': 3,
                    'principal': 'User:a',
                    'host': '*',
                    'operation': 3,
                    'permission_type': 3,
                },
            ),
        ],
    ),
    'DescribeClusterDynamicConfiguration': (
        'cluster',
        [('DescribeConfigs', BROKER_RESOURCE), 'DescribeClientQuotas', 'ListConfigResources'],
    ),
    'AlterClusterDynamicConfiguration': (
        'cluster',
        [
            ('AlterConfigs', BROKER_RESOURCE),
            ('IncrementalAlterConfigs', BROKER_RESOURCE),
            'AlterClientQuotas',
        ],
    ),
    'WriteDataIdempotently': ('cluster', ['InitProducerId']),
    'CreateTopic': ('topic', [('CreateTopics', {'assignments': [], 'configs': []})]),
    'DescribeTopic': (
        'topic',
        [
            ('Metadata', {'topic_id': None}),
            ('Metadata', {'name': None, 'versions': range(12, 99)}),
            ('ListOffsets', {'replica_id': -1}),
            'OffsetFetch',
            'OffsetForLeaderEpoch',
            'DescribeTopicPartitions',
            'DescribeShareGroupOffsets',
            ('ConsumerGroupHeartbeat', {'subscribed_topic_names': 't'}),
            ('ShareGroupHeartbeat', {'subscribed_topic_names': 't', 'member_epoch': 9}),
        ],
    ),
    'AlterTopic': ('topic', ['CreatePartitions']),
    'DescribeTopicDynamicConfiguration': ('topic', [('DescribeConfigs', TOPIC_RESOURCE)]),
    'AlterTopicDynamicConfiguration': (
        'topic',
        [('AlterConfigs', TOPIC_RESOURCE), ('IncrementalAlterConfigs', TOPIC_RESOURCE)],
    ),
    'ReadData': (
        'topic',
        [
            ('Fetch', {'forgotten_topics_data': []}),
            'OffsetCommit',
            'OffsetDelete',
            'DescribeProducers',
            ('TxnOffsetCommit', TRANSACTION),
            ('ShareFetch', {'max_records': 1, 'acknowledgement_batches': [], 'forgotten_topics_data': []}),
            'AlterShareGroupOffsets',
            'DeleteShareGroupOffsets',
        ],
    ),
    'WriteData': (
        'topic',
        ['Produce', ('AddPartitionsToTxn', {'v3_and_below_transactional_id': 't', 'versions': range(4)})],
    ),
    'DescribeGroup': (
        'group',
        [
            'FindCoordinator',
            'DescribeGroups',
            'OffsetFetch',
            'ConsumerGroupDescribe',
            'ShareGroupDescribe',
            'DescribeShareGroupOffsets',
            ('DescribeConfigs', GROUP_RESOURCE),
        ],
    ),
    'AlterGroup': (
        'group',
        [
            'JoinGroup',
            'SyncGroup',
            'Heartbeat',
            'LeaveGroup',
            'OffsetCommit',
            'ConsumerGroupHeartbeat',
            ('ShareGroupHeartbeat', {'member_epoch': 9}),
            'ShareFetch',
            'ShareAcknowledge',
            'AlterShareGroupOffsets',
            ('AddOffsetsToTxn', TRANSACTION),
            ('TxnOffsetCommit', TRANSACTION),
            ('IncrementalAlterConfigs', GROUP_RESOURCE),
        ],
    ),
    'DeleteGroup': ('group', ['DeleteGroups', 'OffsetDelete', 'DeleteShareGroupOffsets']),
    'DescribeTransactionalId': (
        'transactional-id',
        [('FindCoordinator', {'key_type': 1, 'versions': range(1, 99)}), 'DescribeTransactions'],
    ),
    'AlterTransactionalId': (
        'transactional-id',
        [
            *(
                (api, TRANSACTION)
                for api in ('InitProducerId', 'AddOffsetsToTxn', 'EndTxn', 'TxnOffsetCommit')
            ),
            ('AddPartitionsToTxn', {'v3_and_below_transactional_id': 't', 'versions': range(4)}),
        ],
    ),
    'DeleteTopic': ('topic', ['DeleteRecords', ('DeleteTopics', {'topic_id': None})]),
}  # Last, because it really deletes the topic.
INTER_BROKER_APIS = [
    'InitializeShareGroupState',
    'ReadShareGroupState',
    'WriteShareGroupState',
    'DeleteShareGroupState',
    'ReadShareGroupStateSummary',
]
TOKENS = ['CreateDelegationToken', 'RenewDelegationToken', 'ExpireDelegationToken', 'DescribeDelegationToken']
LISTS = [
    ('ListGroups', 'DescribeGroup', 'group_id'),
    ('ListTransactions', 'DescribeTransactionalId', 'transactional_id'),
]
UNRESTRICTED_APIS = ['ApiVersions', 'DescribeCluster', 'SaslHandshake', 'SaslAuthenticate']


class Policies(WithIam, unittest.TestCase):
    def setUp(self):
        self.set_policy(('Allow', 'kafka-cluster:*', '*'))
        connection = self.connect_with_iam(self.alice)

        connection.response_fields(
            'CreateTopics',
            7,
            'error_code',
            name='t',
            num_partitions=1,
            replication_factor=2,
            assignments=[],
            configs=[],
            timeout_ms=30000,
        )
        ids = until(
            lambda: [
                item
                for item in connection.response_fields('Metadata', 12, 'topic_id', topics='t', name='t')
                if any(item)
            ],
            't',
        )
        self.fields = {**DEFAULT_FIELDS, 'topic_id': ids[0]}

        self.connection = self.coordinator(connection, 0)
        until(
            lambda: not any(self.connection.response_fields('OffsetFetch', 2, 'error_code', group_id='t')),
            'it has loaded',
        )

        keys, lowest, highest = (
            connection.response_fields('ApiVersions', 0, name)
            for name in ('api_key', 'min_version', 'max_version')
        )
        names = {
            message.key: name.removesuffix('Request')
            for name, message in schema.MESSAGES.items()
            if name.endswith('Request')
        }
        self.versions = {
            names[key]: range(3 if key == 0 else low, high + 1)
            for key, low, high in zip(keys, lowest, highest)
        }

    def coordinator(self, connection, key_type):
        query = lambda field: connection.response_fields(
            'FindCoordinator', 1, field, key='t', key_type=key_type
        )[0]
        return self.connect_with_iam(
            self.alice,
            until(lambda: (host := query('host')) and f'{host.decode()}:{query("port")}', 'a coordinator'),
        )

    def denials(self, probe):
        """Returns {version: whether the request is denied}."""
        api, values = (probe, {}) if isinstance(probe, str) else probe
        return {
            version: bool(
                NOT_AUTHORIZED
                & set(
                    self.connection.response_fields(api, version, 'error_code', **{**self.fields, **values})
                )
            )
            for version in self.versions[api]
            if version in values.get('versions', [version])
        }

    def test_no_api_is_missing_from_this_test(self):
        covered = {
            probe if isinstance(probe, str) else probe[0]
            for _, probes in APIS_BY_ACTION.values()
            for probe in probes
        }
        self.assertEqual(
            {*covered, *INTER_BROKER_APIS, *TOKENS, *UNRESTRICTED_APIS, *(api for api, *_ in LISTS)},
            set(self.versions),
        )

    def test_each_action_is_needed_on_its_resource_and_a_denial_wins(self):
        for action, (kind, probes) in APIS_BY_ACTION.items():
            own = self.arn if kind == 'cluster' else self.arn.replace(':cluster/', f':{kind}/') + '/t'
            name = f'kafka-cluster:{action}'

            for statements, refused in (
                ([], True),
                ([('Allow', name, own + 'x')], True),
                ([('Allow', '*', '*'), ('Deny', name, own)], True),
                ([('Allow', name, own), ('Deny', name, own + 'x')], False),
            ):
                self.set_policy(
                    (
                        'Allow',
                        [f'kafka-cluster:{item}' for item in ('Connect', *APIS_BY_ACTION) if item != action],
                        '*',
                    ),
                    *statements,
                    *[('Deny', 'kafka-cluster:WriteData', '*')] * (action == 'WriteDataIdempotently'),
                )
                for probe in probes:
                    with self.subTest(action=action, statements=statements, probe=probe):
                        denied = self.denials(probe)
                        self.assertEqual(set(denied.values()), {refused}, denied)

    def test_write_data_on_all_topics_allows_an_idempotent_producer(self):
        topics = self.arn.replace(':cluster/', ':topic/')
        for resource, refused in (
            (topics + '/*', False),
            ('*', False),
            (topics + '/t', True),
            (topics + '/t*', True),
        ):
            self.set_policy(
                ('Allow', 'kafka-cluster:Connect', '*'), ('Allow', 'kafka-cluster:WriteData', resource)
            )
            self.assertEqual(set(self.denials('InitProducerId').values()), {refused}, resource)

    def test_no_policy_makes_a_client_a_broker_or_gets_it_a_token(self):
        self.set_policy(('Allow', '*', '*'))
        for probe in (
            *INTER_BROKER_APIS,
            ('AddPartitionsToTxn', {'versions': range(4, 99)}),
            ('FindCoordinator', {'key_type': 2, 'versions': [6]}),
        ):
            self.assertEqual(set(self.denials(probe).values()), {True}, probe)
        for api in TOKENS:
            for version in self.versions[api]:
                self.assertTrue(self.connection.response_fields(api, version, 'error_code')[0], api)

    def test_lists_have_only_what_may_be_described(self):
        self.assertEqual(
            self.connection.response_fields(
                'OffsetCommit',
                2,
                'error_code',
                **{**self.fields, 'member_id': '', 'generation_id_or_member_epoch': -1},
            ),
            [0],
        )
        connections = self.connection, self.coordinator(self.connection, 1)
        until(
            lambda: (
                connections[1].response_fields(
                    'InitProducerId', 0, 'error_code', **TRANSACTION, transaction_timeout_ms=1000
                )
                == [0]
            ),
            'a producer',
        )

        for connection, (api, action, field) in zip(connections, LISTS):
            for pattern, listed in ('*/other', []), ('*/t', [b't']):
                self.set_policy(
                    ('Allow', 'kafka-cluster:Connect', '*'),
                    ('Allow', f'kafka-cluster:{action}', 'arn:aws:kafka:*:*:' + pattern),
                )
                for version in self.versions[api]:
                    no_filter = dict.fromkeys(
                        ('states_filter', 'types_filter', 'state_filters', 'producer_id_filters'), []
                    )
                    self.assertEqual(
                        connection.response_fields(api, version, field, **no_filter), listed, (api, version)
                    )

    def test_with_only_connect_a_client_can_discover_the_brokers(self):
        self.set_policy(('Allow', 'kafka-cluster:Connect', '*'))
        for api in UNRESTRICTED_APIS[:2]:  # The other two are part of the login.
            self.assertEqual(set(self.denials(api).values()), {False})


class StreamsPolicies(WithIam, unittest.TestCase):
    """Streams groups need Kafka 4.2, and therefore Express brokers."""

    provisioned = aws.provisioned(
        3,
        KafkaVersion='4.2.x.kraft',
        BrokerNodeGroupInfo={'InstanceType': 'express.m7g.large', 'ClientSubnets': aws.SUBNETS[:3]},
    )
    coordinator = Policies.coordinator

    def allow(self, *actions):
        self.set_policy(
            ('Allow', [f'kafka-cluster:{action}' for action in ('Connect', 'DescribeGroup', *actions)], '*')
        )

    def test_a_member_needs_its_group_and_topics_and_the_right_to_create_internal_topics(self):
        self.allow()
        connection = self.coordinator(self.connect_with_iam(self.alice), 0)

        def join(field, **changes):
            empty = dict.fromkeys(
                (
                    'active_tasks',
                    'standby_tasks',
                    'warmup_tasks',
                    'source_topic_regex',
                    'repartition_sink_topics',
                    'repartition_source_topics',
                    'copartition_groups',
                    'topic_configs',
                ),
                [],
            )
            return connection.response_fields(
                'StreamsGroupHeartbeat',
                0,
                field,
                **{
                    **empty,
                    'group_id': 't',
                    'member_id': 'm',
                    'rebalance_timeout_ms': 9000,
                    'topology': True,
                    'source_topics': 'seen',
                    'name': 'changelog',
                    **changes,
                },
            )

        def described():
            return connection.response_fields('StreamsGroupDescribe', 0, 'error_code', group_ids='t')

        def await_status(text, **changes):
            until(lambda: text in b''.join(join('status_detail', **changes)), text)

        self.assertEqual(join('error_code'), [30])  # GROUP_AUTHORIZATION_FAILED
        self.allow('AlterGroup')
        until(lambda: join('error_code') == [29], 'TOPIC_AUTHORIZATION_FAILED')
        self.allow('AlterGroup', 'DescribeTopic')
        self.assertEqual(join('error_code', name='__consumer_offsets'), [130])  # STREAMS_INVALID_TOPOLOGY
        invalid = {'topic_configs': True, 'key': 'colour'}
        await_status(b'Unauthorized to CREATE on topics changelog', **invalid)
        self.assertEqual(described(), [0])
        self.allow('AlterGroup', 'DescribeTopic', 'CreateTopic')
        await_status(b'Creation failed: changelog (Unknown topic config name: colour', **invalid)
        self.allow()
        self.assertEqual(described(), [29])
        self.allow('AlterGroup')
        self.assertEqual(
            join('error_code', epoch=-1, subtopologies=[]), [29]
        )  # It would get the tasks of the stored topology.


if __name__ == '__main__':
    unittest.main(warnings='ignore')
