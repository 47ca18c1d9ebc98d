#!/usr/bin/env python3
"""The IAM listener with AWS's own signers, and what each action of a policy opens and closes. Go's signers: msk_sdks_test.py."""
import json
import os
import pathlib
import re
import struct
import subprocess
import unittest
from unittest import mock

import apache_kafka
import aws
import registries
from aws import policy
from aws_msk_iam_sasl_signer import MSKAuthTokenProvider
from by_hand import Line, owner, short_text, until
from kafka.protocol import admin, commit, fetch, group, metadata, offset, produce

NOT_AUTHORIZED = {29, 30, 31, 53}
KAFKAJS = """const admin = new (require('kafkajs').Kafka)({ ...require(process.argv[1]), logLevel: 0 }).admin()
admin.connect().then(() => admin.listTopics()).then(console.log, error => console.log(error.message)).finally(process.exit)"""
# By action: the kind of its resource, and requests about the one named "t". What kafka-python lacks is (key, version, body, where the
# answer has its error code); a flexible body begins with the header's tags.
T, ONE, ZERO, PRODUCER = short_text(b't'), struct.pack('>i', 1), bytes(4), struct.pack('>qh', 1, 0)
PROBES = {
    'DescribeCluster': ('cluster', [admin.DescribeAclsRequest[1](1, None, 1, None, None, 1, 1), (46, 0, b'\0' + ONE + b'\0\0', 5),
                                    (50, 0, b'\0\0\0', 5)]),
    'AlterCluster': ('cluster', [admin.DeleteAclsRequest[1]([(2, 'none', 1, None, None, 1, 1)]), (43, 1, b'\0' + ZERO + ONE, 4),
                                 admin.CreateAclsRequest[1]([(2, 'other', 3, 'User:a', '*', 3, 3)]), (45, 0, b'\0' + ONE + b'\1\0', 5)]),
    'DescribeClusterDynamicConfiguration': ('cluster', [admin.DescribeConfigsRequest[1]([(4, '', None)], False), (48, 0, ZERO + b'\0', 4)]),
    'AlterClusterDynamicConfiguration': ('cluster', [admin.AlterConfigsRequest[0]([(4, '', [])], True),
                                                     (49, 0, ONE + ONE + short_text(b'user') + T + ZERO + b'\1', 8)]),
    'WriteDataIdempotently': ('cluster', [(22, 0, struct.pack('>hi', -1, 1000), 4)]),
    'CreateTopic': ('topic', [admin.CreateTopicsRequest[2]([('t', 1, 1, [], [])], 1000, True)]),
    'DescribeTopic': ('topic', [metadata.MetadataRequest[1](['t']), offset.OffsetRequest[1](-1, [('t', [(0, -1)])]),
                                commit.OffsetFetchRequest[1]('g', [('t', [0])]), (23, 2, ONE + T + ONE + ZERO * 3, 15),
                                (75, 0, b'\0\2\2t\0' + ONE + b'\xff\0', 6)]),
    'AlterTopic': ('topic', [admin.CreatePartitionsRequest[0]([('t', (9, None))], 1000, True)]),
    'DescribeTopicDynamicConfiguration': ('topic', [admin.DescribeConfigsRequest[1]([(2, 't', None)], False)]),
    'AlterTopicDynamicConfiguration': ('topic', [admin.AlterConfigsRequest[0]([(2, 't', [])], True), (44, 0, ONE + b'\2' + T + ZERO + b'\1', 8)]),
    'ReadData': ('topic', [fetch.FetchRequest[4](-1, 0, 0, 1000, 0, [('t', [(0, 0, 1000)])]),
                           commit.OffsetCommitRequest[2]('g', -1, '', -1, [('t', [(0, 0, '')])]), (61, 0, b'\0\2\2t\2' + ZERO + b'\0\0', 13)]),
    'WriteData': ('topic', [produce.ProduceRequest[3](None, 1, 1000, [('t', [(0, b'')])])]),
    'DescribeGroup': ('group', [commit.GroupCoordinatorRequest[0]('t'), admin.DescribeGroupsRequest[0](['t']), (69, 0, b'\0\2\2t\0\0', 6),
                                (77, 1, b'\0\2\2t\0\0', 6)]),
    'AlterGroup': ('group', [group.JoinGroupRequest[2]('t', 1, 1, '', 'consumer', []), group.SyncGroupRequest[0]('t', 1, 'm', []),
                             group.HeartbeatRequest[0]('t', 1, 'm'), group.LeaveGroupRequest[0]('t', 'm'),
                             (68, 0, b'\0\2t\2m' + ONE + b'\0\0' + ONE + b'\0' * 4, 5), (76, 1, b'\0\2t\2m' + ONE + b'\0' * 3, 5)]),
    'DeleteGroup': ('group', [admin.DeleteGroupsRequest[0](['t']), (47, 0, T + ZERO, 0)]),
    'DescribeTransactionalId': ('transactional-id', [(10, 1, T + b'\1', 4), (65, 0, b'\0\2\2t\0', 6)]),
    'AlterTransactionalId': ('transactional-id', [(22, 0, T + struct.pack('>i', 1000), 4), (24, 0, T + PRODUCER + ONE + T + ONE + ZERO, -2),
                                                  (25, 0, T + PRODUCER + T, 4), (26, 0, T + PRODUCER + b'\0', 4),
                                                  (28, 0, T + T + PRODUCER + ONE + T + ONE + ZERO * 3 + T, -2)]),
    'DeleteTopic': ('topic', [(21, 0, ONE + T + ONE + ZERO * 3 + ONE, -2), admin.DeleteTopicsRequest[1](['t'], 1000)])}


def answer_to(line, request):
    return request.RESPONSE_TYPE.decode(line.ask(request.API_KEY, request.API_VERSION, request.encode()))


def is_refused(line, probe):
    if isinstance(probe, tuple):
        return struct.unpack_from('>h', line.ask(*probe[:3]), probe[3])[0] in NOT_AUTHORIZED
    return bool(NOT_AUTHORIZED & set(map(int, re.findall(r'error_code=(\d+)', repr(answer_to(line, probe))))))


class WithIam:
    """A cluster that asks for IAM, with the topic `seen` and the user alice."""

    @classmethod
    def setUpClass(cls):
        aws.serve(cls, '--known-credentials')
        cls.arn = cls.account.create('guarded', Provisioned=aws.provisioned(ClientAuthentication={'Sasl': {'Iam': {'Enabled': True}}}))
        cls.brokers, cls.data_dir = cls.account.brokers(cls.arn, 'SaslIam'), cls.account.data_dir('guarded')
        cls.kafka.create_topic(ClusterArn=cls.arn, TopicName='seen', PartitionCount=1, ReplicationFactor=2)
        cls.iam = cls.account.client('iam')
        cls.iam.create_user(UserName='alice')
        cls.alice = aws.keys_of(cls.iam.create_access_key(UserName='alice')['AccessKey'])

    def give(self, *statements):
        self.iam.put_user_policy(UserName='alice', PolicyName='own', PolicyDocument=policy(*statements))

    def said_by(self, *command, **more):
        def attempt(environment):
            done = subprocess.run(command, env={**environment, **more}, capture_output=True, text=True, timeout=90, check=False)
            return done.stdout + done.stderr
        return attempt

    def check_signer(self, attempt, refused='Access denied'):
        """`attempt` gives what a client says that is started with this environment."""
        self.give(('Allow', 'kafka-cluster:*', '*'))
        session = aws.keys_of(self.account.client('sts', self.alice).get_session_token()['Credentials'])
        for keys in self.alice, session:
            self.assertIn('seen', attempt(self.account.environment_of(keys)))
        self.assertIn(refused, attempt(self.account.environment_of({**self.alice, 'AWS_SECRET_ACCESS_KEY': 'a guess'})))


class Iam(WithIam, unittest.TestCase):
    def enter(self, keys, broker=None, region=aws.REGION):
        """None: it is refused."""
        with mock.patch.dict(os.environ, keys):
            token = MSKAuthTokenProvider.generate_auth_token(region)[0]
        line = Line(broker or self.brokers, self.account.authority)
        self.addCleanup(line.__exit__)
        return line if line.log_in(b'OAUTHBEARER', f'n,,\1auth=Bearer {token}\1\1'.encode()) else None

    def config(self, language):
        return owner(self.data_dir, 'client-config', '--for', language, '--iam', '--out', f'{self.account.folder}/{language}').split()[-1]

    def test_javas_signer(self):
        if reason := apache_kafka.missing() or apache_kafka.missing(apache_kafka.AWS):
            registries.skip_or_fail(reason)
        command = apache_kafka.java('org.apache.kafka.tools.TopicCommand', '--bootstrap-server', self.brokers, '--list', '--command-config',
                                    self.config('java'))
        command[command.index('-cp') + 1] += f':{apache_kafka.FOLDER / apache_kafka.AWS}/*'
        self.check_signer(self.said_by(*command))

    def test_javascripts_signer(self):
        program, environment = registries.node()
        self.check_signer(self.said_by(program, '-e', KAFKAJS, self.config('node'), NODE_PATH=environment['NODE_PATH']))

    def test_pythons_signer_with_both_of_its_clients(self):
        for language, lists in ('python', 'import kafka; print(kafka.KafkaConsumer(**config).topics())'), \
                ('confluent', 'import confluent_kafka as c; p = c.Producer(config); p.poll(0); print(p.list_topics(timeout=3).topics)'):
            code = pathlib.Path(self.config(language)).read_text() + lists
            with self.subTest(language):
                self.check_signer(self.said_by('/usr/bin/python3', '-c', code), 'Error' if language == 'python' else 'Access denied')

    def test_each_action_is_needed_on_its_resource_and_a_denial_wins(self):
        self.kafka.create_topic(ClusterArn=self.arn, TopicName='t', PartitionCount=1, ReplicationFactor=2)
        self.give(('Allow', 'kafka-cluster:*', '*'))
        line = self.enter(self.alice)
        found = until(lambda: (it := answer_to(line, commit.GroupCoordinatorRequest[0]('g'))).error_code == 0 and it, 'a coordinator')
        line = self.enter(self.alice, f'{found.host}:{found.port}')
        until(lambda: answer_to(line, commit.OffsetFetchRequest[2]('g', None)).error_code == 0, 'it has loaded')
        others = lambda action: ('Allow', [f'kafka-cluster:{it}' for it in PROBES if it != action], '*')
        for action, (kind, probes) in PROBES.items():
            own = self.arn if kind == 'cluster' else self.arn.replace(':cluster/', f':{kind}/') + '/t'
            name = f'kafka-cluster:{action}'
            for statements, refused in (([], True), ([('Allow', name, own + 'x')], True), ([('Allow', '*', '*'), ('Deny', name, own)], True),
                                        ([('Allow', name, own), ('Deny', name, own + 'x')], False)):
                self.give(others(action), *statements)
                for probe in probes:
                    with self.subTest(action=action, statements=statements, probe=probe):
                        self.assertEqual(is_refused(line, probe), refused)

    def test_the_owner_learns_why_and_the_simulator_agrees(self):
        self.give(('Allow', 'kafka:*', '*'))
        self.assertIsNone(self.enter(self.alice))
        until(lambda: 'no policy allows kafka-cluster:Connect' in pathlib.Path(self.data_dir, 'audit.jsonl').read_text(), 'the reason')
        told = self.iam.simulate_principal_policy(PolicySourceArn='arn:aws:iam::000000000000:user/alice', ResourceArns=[self.arn],
                                                  ActionNames=['kafka-cluster:Connect', 'kafka:DescribeCluster'])['EvaluationResults']
        self.assertEqual([one['EvalDecision'] for one in told], ['implicitDeny', 'allowed'])
        self.assertTrue(self.account.client('kafka', self.alice).list_clusters()['ClusterInfoList'])
        self.assertEqual(aws.refusal(self.account.client('iam', self.alice).create_user, UserName='mallory')[:2], (403, 'AccessDenied'))

    def test_a_role_is_assumed_by_whom_it_trusts_and_its_session_ends(self):
        trust = lambda whom: json.dumps({'Statement': {'Effect': 'Allow', 'Action': 'sts:AssumeRole', 'Principal': {'AWS': whom}}})
        role = self.iam.create_role(RoleName='app', AssumeRolePolicyDocument=trust('arn:aws:iam::000000000000:user/bob'))['Role']['Arn']
        managed = self.iam.create_policy(PolicyName='enters', PolicyDocument=policy(('Allow', 'kafka-cluster:Connect', self.arn)))['Policy']['Arn']
        self.iam.attach_role_policy(RoleName='app', PolicyArn=managed)
        self.give(('Allow', 'sts:AssumeRole', '*'))
        sts = self.account.client('sts', self.alice)
        self.assertEqual(aws.refusal(sts.assume_role, RoleArn=role, RoleSessionName='one')[1], 'AccessDenied')
        self.iam.update_assume_role_policy(RoleName='app', PolicyDocument=trust('arn:aws:iam::000000000000:user/alice'))
        keys = aws.keys_of(sts.assume_role(RoleArn=role, RoleSessionName='one')['Credentials'])
        self.assertEqual(self.account.client('sts', keys).get_caller_identity()['Arn'], 'arn:aws:sts::000000000000:assumed-role/app/one')
        self.assertTrue(self.enter(keys))
        self.assertIsNone(self.enter(keys, region='eu-west-1'))
        self.assertEqual(aws.refusal(self.iam.delete_policy, PolicyArn=managed)[1], 'DeleteConflict')
        self.iam.detach_role_policy(RoleName='app', PolicyArn=managed)
        self.assertIsNone(self.enter(keys))
        brief = aws.keys_of(self.account.own('GetSessionToken', 'sts', DurationSeconds=3)['Credentials'])
        line = self.enter(brief)
        until(lambda: line.metadata() is None, 'the end of its session')
        self.assertIsNone(self.enter(brief))

    def test_serverless_keeps_three_copies_and_its_own_settings(self):
        arn = self.account.create('less', Serverless={'VpcConfigs': [{'SubnetIds': aws.SUBNETS}], 'ClientAuthentication': {'Sasl': {'Iam': {'Enabled': True}}}})
        line = self.enter(self.account.root, self.account.brokers(arn, 'SaslIam'))
        wishes = [('one', 1, 1, [], []), ('wide', 2401, 3, [], []), ('tuned', 1, 3, [], [('segment.ms', '60000')])]
        told = answer_to(line, admin.CreateTopicsRequest[2](wishes, 30000, False)).topic_errors
        self.assertEqual({name for name, code, why in told if code and 'Serverless' in why}, {'wide', 'tuned'})
        partitions = until(lambda: answer_to(line, metadata.MetadataRequest[1](['one'])).topics[0][3], 'the topic')
        self.assertEqual(len(partitions[0][3]), 3)

    def test_the_owners_workload_comes_in_without_a_login(self):
        owner(self.data_dir, 'workload', 'seen', '--rate', 100, '--for', '1s')

    def test_the_clusters_policy_lets_in_whom_it_names(self):
        self.give(('Allow', 'sts:AssumeRole', '*'))
        self.kafka.put_cluster_policy(ClusterArn=self.arn, Policy=json.dumps({'Statement': {
            'Effect': 'Allow', 'Principal': {'AWS': 'arn:aws:iam::000000000000:user/alice'}, 'Action': 'kafka-cluster:Connect', 'Resource': self.arn}}))
        self.assertTrue(self.enter(self.alice))
        self.kafka.delete_cluster_policy(ClusterArn=self.arn)
        self.assertIsNone(self.enter(self.alice))


if __name__ == '__main__':
    unittest.main(warnings='ignore')
