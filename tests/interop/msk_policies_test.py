#!/usr/bin/env python3
"""What a policy opens and closes: action x resource x effect, against every version of every API that a broker advertises."""
import unittest

import schema
from by_hand import until
from msk_iam_test import WithIam

NOT_AUTHORIZED = {29, 30, 31, 53}
# Every request is about the topic, the group and the transactional id "t".
NAMED = dict.fromkeys(('name', 'topic', 'topic_name', 'topic_names', 'group_id', 'group_ids', 'groups', 'groups_names', 'key', 'coordinator_keys',
                       'transactional_ids', 'resource_name', 'member_id', 'topics'), 't')
NAMED.update(acks=1, validate_only=True, timeout_ms=1000, timeout=1000, response_partition_limit=9, transaction_timeout_ms=1000,
             protocol_type='consumer', group_state='t')
TRANSACTION = {'transactional_id': 't'}
OF_TOPIC, OF_BROKERS = {'resource_type': 2, 'configs': []}, {'resource_type': 4, 'resource_name': '', 'configs': []}
OF_GROUP = {'resource_type': 32, 'configs': []}
ANY_ACL = dict.fromkeys(('resource_type', 'resource_type_filter', 'pattern_type_filter', 'operation', 'permission_type'), 1)
# By action: the kind of its resource, and the APIs that need it. `versions`: where others cannot say so, or are the brokers' own.
NEEDS = {
    'DescribeCluster': ('cluster', ['DescribeQuorum', 'DescribeUserScramCredentials', 'ListPartitionReassignments', ('DescribeAcls', ANY_ACL),
                                    ('DescribeLogDirs', {'versions': range(3, 99)})]),
    'AlterCluster': ('cluster', ['AlterPartitionReassignments', 'AlterReplicaLogDirs', 'AlterUserScramCredentials',
                                 ('ElectLeaders', {'topic_partitions': 't'}), 'UnregisterBroker', 'UpdateFeatures', 'WriteTxnMarkers', ('DeleteAcls', ANY_ACL),
                                 ('CreateAcls', {'resource_type': 2, 'resource_pattern_type': 3, 'principal': 'User:a', 'host': '*',
                                                 'operation': 3, 'permission_type': 3})]),
    'DescribeClusterDynamicConfiguration': ('cluster', [('DescribeConfigs', OF_BROKERS), 'DescribeClientQuotas', 'ListConfigResources']),
    'AlterClusterDynamicConfiguration': ('cluster', [('AlterConfigs', OF_BROKERS), ('IncrementalAlterConfigs', OF_BROKERS), 'AlterClientQuotas']),
    'WriteDataIdempotently': ('cluster', ['InitProducerId']),
    'CreateTopic': ('topic', [('CreateTopics', {'assignments': [], 'configs': []})]),
    'DescribeTopic': ('topic', [('Metadata', {'topic_id': None}), ('Metadata', {'name': None, 'versions': range(12, 99)}),
                                ('ListOffsets', {'replica_id': -1}), 'OffsetFetch', 'OffsetForLeaderEpoch', 'DescribeTopicPartitions',
                                'DescribeShareGroupOffsets', ('ConsumerGroupHeartbeat', {'subscribed_topic_names': 't'}),
                                ('ShareGroupHeartbeat', {'subscribed_topic_names': 't', 'member_epoch': 9})]),
    'AlterTopic': ('topic', ['CreatePartitions']),
    'DescribeTopicDynamicConfiguration': ('topic', [('DescribeConfigs', OF_TOPIC)]),
    'AlterTopicDynamicConfiguration': ('topic', [('AlterConfigs', OF_TOPIC), ('IncrementalAlterConfigs', OF_TOPIC)]),
    'ReadData': ('topic', [('Fetch', {'forgotten_topics_data': []}), 'OffsetCommit', 'OffsetDelete', 'DescribeProducers', ('TxnOffsetCommit', TRANSACTION),
                           ('ShareFetch', {'max_records': 1, 'acknowledgement_batches': [], 'forgotten_topics_data': []}),
                           'AlterShareGroupOffsets', 'DeleteShareGroupOffsets']),
    'WriteData': ('topic', ['Produce', ('AddPartitionsToTxn', {'v3_and_below_transactional_id': 't', 'versions': range(4)})]),
    'DescribeGroup': ('group', ['FindCoordinator', 'DescribeGroups', 'OffsetFetch', 'ConsumerGroupDescribe', 'ShareGroupDescribe',
                                'DescribeShareGroupOffsets', ('DescribeConfigs', OF_GROUP)]),
    'AlterGroup': ('group', ['JoinGroup', 'SyncGroup', 'Heartbeat', 'LeaveGroup', 'OffsetCommit', 'ConsumerGroupHeartbeat',
                             ('ShareGroupHeartbeat', {'member_epoch': 9}), 'ShareFetch', 'ShareAcknowledge', 'AlterShareGroupOffsets',
                             ('AddOffsetsToTxn', TRANSACTION), ('TxnOffsetCommit', TRANSACTION), ('IncrementalAlterConfigs', OF_GROUP)]),
    'DeleteGroup': ('group', ['DeleteGroups', 'OffsetDelete', 'DeleteShareGroupOffsets']),
    'DescribeTransactionalId': ('transactional-id', [('FindCoordinator', {'key_type': 1, 'versions': range(1, 99)}), 'DescribeTransactions']),
    'AlterTransactionalId': ('transactional-id', [*((api, TRANSACTION) for api in ('InitProducerId', 'AddOffsetsToTxn', 'EndTxn', 'TxnOffsetCommit')),
                                                  ('AddPartitionsToTxn', {'v3_and_below_transactional_id': 't', 'versions': range(4)})]),
    'DeleteTopic': ('topic', ['DeleteRecords', ('DeleteTopics', {'topic_id': None})])}  # the last: it does it
OF_BROKERS_ALONE = ['InitializeShareGroupState', 'ReadShareGroupState', 'WriteShareGroupState', 'DeleteShareGroupState', 'ReadShareGroupStateSummary']
TOKENS = ['CreateDelegationToken', 'RenewDelegationToken', 'ExpireDelegationToken', 'DescribeDelegationToken']
LISTS = [('ListGroups', 'DescribeGroup', 'group_id'), ('ListTransactions', 'DescribeTransactionalId', 'transactional_id')]
OF_EVERYBODY = ['ApiVersions', 'DescribeCluster', 'SaslHandshake', 'SaslAuthenticate']


class Policies(WithIam, unittest.TestCase):
    def setUp(self):
        self.give(('Allow', 'kafka-cluster:*', '*'))
        line = self.enter(self.alice)
        line.told('CreateTopics', 7, 'error_code', name='t', num_partitions=1, replication_factor=2, assignments=[], configs=[], timeout_ms=30000)
        self.named = {**NAMED, 'topic_id': until(lambda: [it for it in line.told('Metadata', 12, 'topic_id', topics='t', name='t') if any(it)], 't')[0]}
        self.line = self.coordinator(line, 0)
        until(lambda: not any(self.line.told('OffsetFetch', 2, 'error_code', group_id='t')), 'it has loaded')
        keys, lowest, highest = (line.told('ApiVersions', 0, name) for name in ('api_key', 'min_version', 'max_version'))
        names = {message.key: name.removesuffix('Request') for name, message in schema.MESSAGES.items() if name.endswith('Request')}
        self.versions = {names[key]: range(3 if key == 0 else low, high + 1) for key, low, high in zip(keys, lowest, highest)}

    def coordinator(self, line, key_type):
        ask = lambda field: line.told('FindCoordinator', 1, field, key='t', key_type=key_type)[0]
        return self.enter(self.alice, until(lambda: (host := ask('host')) and f'{host.decode()}:{ask("port")}', 'a coordinator'))

    def refusals(self, probe):
        """By version: whether it is refused."""
        api, values = (probe, {}) if isinstance(probe, str) else probe
        return {version: bool(NOT_AUTHORIZED & set(self.line.told(api, version, 'error_code', **{**self.named, **values})))
                for version in self.versions[api] if version in values.get('versions', [version])}

    def test_no_api_is_left_out_here(self):
        asked = {probe if isinstance(probe, str) else probe[0] for _, probes in NEEDS.values() for probe in probes}
        self.assertEqual({*asked, *OF_BROKERS_ALONE, *TOKENS, *OF_EVERYBODY, *(api for api, *_ in LISTS)}, set(self.versions))

    def test_each_action_is_needed_on_its_resource_and_a_denial_wins(self):
        for action, (kind, probes) in NEEDS.items():
            own = self.arn if kind == 'cluster' else self.arn.replace(':cluster/', f':{kind}/') + '/t'
            name = f'kafka-cluster:{action}'
            for statements, refused in (([], True), ([('Allow', name, own + 'x')], True), ([('Allow', '*', '*'), ('Deny', name, own)], True),
                                        ([('Allow', name, own), ('Deny', name, own + 'x')], False)):
                self.give(('Allow', [f'kafka-cluster:{it}' for it in ('Connect', *NEEDS) if it != action], '*'), *statements,
                          *[('Deny', 'kafka-cluster:WriteData', '*')] * (action == 'WriteDataIdempotently'))
                for probe in probes:
                    with self.subTest(action=action, statements=statements, probe=probe):
                        told = self.refusals(probe)
                        self.assertEqual(set(told.values()), {refused}, told)

    def test_write_data_on_all_topics_allows_an_idempotent_producer(self):
        topics = self.arn.replace(':cluster/', ':topic/')
        for resource, refused in (topics + '/*', False), ('*', False), (topics + '/t', True), (topics + '/t*', True):
            self.give(('Allow', 'kafka-cluster:Connect', '*'), ('Allow', 'kafka-cluster:WriteData', resource))
            self.assertEqual(set(self.refusals('InitProducerId').values()), {refused}, resource)

    def test_no_policy_makes_a_client_a_broker_or_gets_it_a_token(self):
        self.give(('Allow', '*', '*'))
        for probe in *OF_BROKERS_ALONE, ('AddPartitionsToTxn', {'versions': range(4, 99)}), ('FindCoordinator', {'key_type': 2, 'versions': [6]}):
            self.assertEqual(set(self.refusals(probe).values()), {True}, probe)
        for api in TOKENS:
            for version in self.versions[api]:
                self.assertTrue(self.line.told(api, version, 'error_code')[0], api)

    def test_lists_have_only_what_may_be_described(self):
        self.assertEqual(self.line.told('OffsetCommit', 2, 'error_code', **{**self.named, 'member_id': '', 'generation_id_or_member_epoch': -1}), [0])
        lines = self.line, self.coordinator(self.line, 1)
        until(lambda: lines[1].told('InitProducerId', 0, 'error_code', **TRANSACTION, transaction_timeout_ms=1000) == [0], 'a producer')
        for line, (api, action, field) in zip(lines, LISTS):
            for pattern, listed in ('*/other', []), ('*/t', [b't']):
                self.give(('Allow', 'kafka-cluster:Connect', '*'), ('Allow', f'kafka-cluster:{action}', 'arn:aws:kafka:*:*:' + pattern))
                for version in self.versions[api]:
                    no_filter = dict.fromkeys(('states_filter', 'types_filter', 'state_filters', 'producer_id_filters'), [])
                    self.assertEqual(line.told(api, version, field, **no_filter), listed, (api, version))

    def test_who_may_connect_learns_of_the_brokers(self):
        self.give(('Allow', 'kafka-cluster:Connect', '*'))
        for api in OF_EVERYBODY[:2]:  # the others are how it has come in
            self.assertEqual(set(self.refusals(api).values()), {False})


if __name__ == '__main__':
    unittest.main(warnings='ignore')
