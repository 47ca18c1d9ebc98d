"""Tests the IAM listener with AWS's own signers, users and roles. See msk_sdks_test.py for the Go signers and
msk_policies_test.py for actions.
"""

import base64
import json
import pathlib
import unittest

from harness import apache_kafka, aws, registries, schema
from harness.aws import policy
from harness.msk_iam import WithIam
from harness.raw_client import ctl_output
from harness.waiting import until

KAFKAJS = """const admin = new (require('kafkajs').Kafka)({ ...require(process.argv[1]), logLevel: 0 }).admin()
admin.connect().then(() => admin.listTopics()).then(console.log, error => console.log(error.message)).finally(process.exit)"""


class Iam(WithIam, unittest.TestCase):
    def config(self, language):
        return ctl_output(
            self.data_dir,
            'client',
            'config',
            '--for',
            language,
            '--iam',
            '--out',
            f'{self.account.folder}/{language}',
        ).split()[-1]

    def test_javas_signer(self):
        if reason := apache_kafka.missing() or apache_kafka.missing(apache_kafka.AWS):
            registries.skip_or_fail(reason)
        command = apache_kafka.java(
            'org.apache.kafka.tools.TopicCommand',
            '--bootstrap-server',
            self.brokers,
            '--list',
            '--command-config',
            self.config('java'),
        )
        command[command.index('-cp') + 1] += f':{apache_kafka.FOLDER / apache_kafka.AWS}/*'
        self.check_signer(self.command_runner(*command))

    def test_javascripts_signer(self):
        program, environment = registries.node()
        self.check_signer(
            self.command_runner(
                program, '-e', KAFKAJS, self.config('node'), NODE_PATH=environment['NODE_PATH']
            )
        )

    def test_pythons_signer_with_both_of_its_clients(self):
        for language, lists in (
            ('python', 'import kafka; print(kafka.KafkaConsumer(**config).topics())'),
            (
                'confluent',
                'import confluent_kafka as c; p = c.Producer(config); p.poll(0); '
                'print(p.list_topics(timeout=3).topics)',
            ),
        ):
            code = pathlib.Path(self.config(language)).read_text() + lists
            for release, path in (
                ('Debian', str(aws.WHEELS)),
                ('current', registries.python_environment(aws.WHEELS)['PYTHONPATH']),
            ):
                with self.subTest(language=language, release=release):
                    self.check_signer(
                        self.command_runner('/usr/bin/python3', '-c', code, PYTHONPATH=path),
                        'Error' if language == 'python' else 'Access denied',
                    )

    def test_the_owner_sees_the_denial_reason_and_the_policy_simulator_agrees(self):
        self.set_policy(('Allow', 'kafka:*', '*'))
        self.assertIsNone(self.connect_with_iam(self.alice))
        until(
            lambda: (
                'no policy allows kafka-cluster:Connect'
                in pathlib.Path(self.data_dir, 'audit.jsonl').read_text()
            ),
            'the reason',
        )
        results = self.iam.simulate_principal_policy(
            PolicySourceArn='arn:aws:iam::000000000000:user/alice',
            ResourceArns=[self.arn],
            ActionNames=['kafka-cluster:Connect', 'kafka:DescribeCluster'],
        )['EvaluationResults']
        self.assertEqual([item['EvalDecision'] for item in results], ['implicitDeny', 'allowed'])
        self.assertTrue(self.account.client('kafka', self.alice).list_clusters()['ClusterInfoList'])
        self.assertEqual(
            aws.expect_error(self.account.client('iam', self.alice).create_user, UserName='mallory')[:2],
            (403, 'AccessDenied'),
        )

    def test_a_role_is_assumed_by_trusted_principals_and_its_session_expires(self):
        trust = lambda whom: json.dumps(
            {'Statement': {'Effect': 'Allow', 'Action': 'sts:AssumeRole', 'Principal': {'AWS': whom}}}
        )
        role = self.iam.create_role(
            RoleName='app', AssumeRolePolicyDocument=trust('arn:aws:iam::000000000000:user/bob')
        )['Role']['Arn']
        managed = self.iam.create_policy(
            PolicyName='enters', PolicyDocument=policy(('Allow', 'kafka-cluster:Connect', self.arn))
        )['Policy']['Arn']
        self.iam.attach_role_policy(RoleName='app', PolicyArn=managed)

        self.set_policy(('Allow', 'sts:AssumeRole', '*'))
        sts = self.account.client('sts', self.alice)
        self.assertEqual(
            aws.expect_error(sts.assume_role, RoleArn=role, RoleSessionName='one')[1], 'AccessDenied'
        )

        self.iam.update_assume_role_policy(
            RoleName='app', PolicyDocument=trust('arn:aws:iam::000000000000:user/alice')
        )
        keys = aws.keys_of(sts.assume_role(RoleArn=role, RoleSessionName='one')['Credentials'])
        self.assertEqual(
            self.account.client('sts', keys).get_caller_identity()['Arn'],
            'arn:aws:sts::000000000000:assumed-role/app/one',
        )
        self.assertTrue(self.connect_with_iam(keys))
        self.assertIsNone(self.connect_with_iam(keys, region='eu-west-1'))

        self.assertEqual(aws.expect_error(self.iam.delete_policy, PolicyArn=managed)[1], 'DeleteConflict')
        self.iam.detach_role_policy(RoleName='app', PolicyArn=managed)
        self.assertIsNone(self.connect_with_iam(keys))

        brief = aws.keys_of(
            self.account.client('sts', parameter_validation=False).get_session_token(DurationSeconds=3)[
                'Credentials'
            ]
        )
        connection = self.connect_with_iam(brief)
        until(lambda: connection.metadata() is None, 'the end of its session')
        self.assertIsNone(self.connect_with_iam(brief))

    def test_conditions_know_the_region_the_tags_and_the_external_id(self):
        kafka = self.account.client('kafka', self.alice)
        self.kafka.tag_resource(ResourceArn=self.arn, Tags={'env': 'prod'})

        for key, right in ('aws:RequestedRegion', aws.REGION), ('aws:ResourceTag/env', 'prod'):
            for value in right, 'other':
                statement = {
                    'Effect': 'Allow',
                    'Action': '*',
                    'Resource': '*',
                    'Condition': {'StringEquals': {key: value}},
                }
                self.iam.put_user_policy(
                    UserName='alice', PolicyName='own', PolicyDocument=json.dumps({'Statement': statement})
                )
                self.assertEqual(bool(self.connect_with_iam(self.alice)), value == right)
                if value == right:
                    kafka.describe_cluster_v2(ClusterArn=self.arn)
            self.assertEqual(aws.expect_error(kafka.describe_cluster_v2, ClusterArn=self.arn)[0], 403)

        role = self.iam.create_role(
            RoleName='guest',
            AssumeRolePolicyDocument=json.dumps(
                {
                    'Statement': {
                        'Effect': 'Allow',
                        'Action': 'sts:AssumeRole',
                        'Principal': {'AWS': 'arn:aws:iam::000000000000:user/alice'},
                        'Condition': {'StringEquals': {'sts:ExternalId': 'agreed'}},
                    }
                }
            ),
        )['Role']['Arn']
        assume = self.account.client('sts', self.alice).assume_role
        self.assertTrue(assume(RoleArn=role, RoleSessionName='one', ExternalId='agreed'))
        self.assertEqual(
            aws.expect_error(assume, RoleArn=role, RoleSessionName='one', ExternalId='guessed')[0], 403
        )

        statement['Condition'] = {'Bool': {'aws:MultiFactorAuthPresent': 'true'}}
        self.assertIn(
            'MultiFactor',
            str(self.account.call_raw('CheckPolicy', policy=json.dumps({'Statement': statement}))['advice']),
        )

    def test_calls_are_authorized_by_resource_arn(self):
        client = lambda service: self.account.client(service, self.alice)
        key = self.account.client('kms').create_key()['KeyMetadata']
        for name in 'open', 'closed':
            self.account.client('secretsmanager').create_secret(Name=name, SecretString=name)

        self.set_policy(
            ('Allow', 'secretsmanager:*', 'arn:aws:secretsmanager:*:*:secret:open-??????'),
            ('Allow', ['iam:*', 'kms:*'], '*'),
            ('Deny', '*', ['arn:aws:iam::*:user/alice', key['Arn']]),
        )
        self.assertEqual(client('secretsmanager').get_secret_value(SecretId='open')['SecretString'], 'open')
        self.assertTrue(client('iam').list_users()['Users'])

        for call, about in (
            (client('secretsmanager').get_secret_value, {'SecretId': 'closed'}),
            (client('kms').describe_key, {'KeyId': key['KeyId']}),
            (client('iam').create_access_key, {'UserName': 'alice'}),
        ):
            self.assertEqual(aws.expect_error(call, **about)[0], 403)
        self.assertEqual(
            client('sts').get_caller_identity()['UserId'],
            self.iam.get_user(UserName='alice')['User']['UserId'],
        )

    def test_the_operations_on_topics_need_a_clients_rights(self):
        kafka, topics = self.account.client('kafka', self.alice), self.arn.replace(':cluster/', ':topic/')
        make = {'ClusterArn': self.arn, 'TopicName': 'mine', 'PartitionCount': 1, 'ReplicationFactor': 2}
        self.set_policy(('Allow', 'kafka:*', '*'))
        self.assertIn('kafka-cluster:Connect', aws.expect_error(kafka.create_topic, **make)[2])
        self.set_policy(
            ('Allow', 'kafka-cluster:*', [self.arn, f'{topics}/mine']),
            ('Deny', 'kafka-cluster:DeleteTopic', '*'),
        )
        kafka.create_topic(**make)
        self.assertEqual(
            [
                item['TopicName']
                for item in until(lambda: kafka.list_topics(ClusterArn=self.arn)['Topics'], 'it is listed')
            ],
            ['mine'],
        )
        self.assertIn(
            'explicit deny', aws.expect_error(kafka.delete_topic, ClusterArn=self.arn, TopicName='mine')[2]
        )

    def test_the_cluster_policy_decides_api_calls_as_it_does_on_a_broker(self):
        kafka, seen = self.account.client('kafka', self.alice), {'ClusterArn': self.arn, 'TopicName': 'seen'}

        def put_cluster_policy(effect, action):
            self.kafka.put_cluster_policy(
                ClusterArn=self.arn,
                Policy=json.dumps(
                    {
                        'Statement': {
                            'Effect': effect,
                            'Principal': {'AWS': 'arn:aws:iam::000000000000:user/alice'},
                            'Action': action,
                            'Resource': '*',
                        }
                    }
                ),
            )

        self.set_policy(('Allow', '*', '*'))
        put_cluster_policy('Deny', ['kafka-cluster:*Topic', 'kafka:GetBootstrapBrokers'])
        self.addCleanup(self.kafka.delete_cluster_policy, ClusterArn=self.arn)
        self.assertIn('resource-based policy', aws.expect_error(kafka.delete_topic, **seen)[2])
        self.assertIn(
            'resource-based policy', aws.expect_error(kafka.get_bootstrap_brokers, ClusterArn=self.arn)[2]
        )
        self.assertEqual(kafka.list_topics(ClusterArn=self.arn)['Topics'], [])
        self.assertNotIn(
            'create-topic',
            self.account.call_raw('ExportCluster', keys=self.alice, clusterArn=self.arn, tool='cli')['text'],
        )
        self.kafka.delete_cluster_policy(ClusterArn=self.arn)
        self.set_policy(('Allow', 'sts:AssumeRole', '*'))
        put_cluster_policy(
            'Allow',
            [
                'kafka-cluster:Connect',
                'kafka-cluster:DescribeTopic',
                'kafka-cluster:AlterTopicDynamicConfiguration',
            ],
        )
        self.assertTrue(kafka.describe_topic_partitions(**seen)['Partitions'])
        kafka.update_topic(**seen, Configs=base64.b64encode(b'retention.ms=86400000').decode())
        self.assertIn(
            'kafka-cluster:AlterTopic on', aws.expect_error(kafka.update_topic, **seen, PartitionCount=2)[2]
        )

    def test_secure_transport_is_true_on_a_broker_and_false_on_the_http_endpoint(self):
        self.iam.put_user_policy(
            UserName='alice',
            PolicyName='own',
            PolicyDocument=json.dumps(
                {
                    'Statement': [
                        {'Effect': 'Allow', 'Action': '*', 'Resource': '*'},
                        {
                            'Effect': 'Deny',
                            'Action': '*',
                            'Resource': '*',
                            'Condition': {'Bool': {'aws:SecureTransport': 'false'}},
                        },
                    ]
                }
            ),
        )
        kafka = self.account.client('kafka', self.alice)
        self.assertTrue(self.connect_with_iam(self.alice))
        for call in kafka.describe_cluster_v2, kafka.list_topics:
            self.assertIn('explicit deny', aws.expect_error(call, ClusterArn=self.arn)[2])

    def test_an_import_needs_the_rights_to_create_what_it_contains(self):
        ctl_output(
            self.data_dir, 'acl', 'allow', '--principal', 'a', '--operation', 'write', '--topic', 'seen'
        )
        text = self.account.call_raw('ExportCluster', clusterArn=self.arn, tool='terraform')['text']
        for denied in (
            'kafka:CreateClusterV2',
            'kafka-cluster:Connect',
            'kafka-cluster:CreateTopic',
            'kafka-cluster:AlterCluster',
        ):
            self.set_policy(('Allow', '*', '*'), ('Deny', denied, '*'))
            with self.assertRaisesRegex(AssertionError, f'not authorized to perform: {denied} '):
                self.account.call_raw('ImportCluster', keys=self.alice, text=text)
        self.assertEqual(len(self.kafka.list_clusters()['ClusterInfoList']), 1)

    def test_a_regex_subscription_follows_a_changed_policy(self):
        self.set_policy(('Allow', 'kafka-cluster:*', '*'), ('Deny', 'kafka-cluster:DescribeTopic', '*'))
        connections = [self.connect_with_iam(self.alice, broker) for broker in self.brokers.split(',')]

        def heartbeat(connection, **values):
            body = schema.encode(
                'ConsumerGroupHeartbeat', 1, {'group_id': 'regex', 'member_id': 'member', **values}
            )
            return dict(schema.decode('ConsumerGroupHeartbeat', 1, connection.call(68, 1, body)))

        def join():
            connections[0].response_fields(
                'FindCoordinator', 1, 'error_code', key='regex'
            )  # This creates the offsets topic.
            for connection in connections:
                response = heartbeat(
                    connection, rebalance_timeout_ms=60000, subscribed_topic_regex='seen', topic_partitions=[]
                )
                if response['error_code'] == 0:
                    return connection, response

        coordinator, joined = until(join, 'the member has joined')
        self.assertNotIn('topic_id', joined)
        self.set_policy(('Allow', 'kafka-cluster:*', '*'))
        until(
            lambda: 'topic_id' in heartbeat(coordinator, member_epoch=joined['member_epoch']),
            'the topic is assigned',
        )

    def test_a_session_token_cannot_renew_itself(self):
        self.set_policy(('Allow', '*', '*'))
        for keys in self.alice, self.account.root:
            session = aws.keys_of(self.account.client('sts', keys).get_session_token()['Credentials'])
            self.assertTrue(self.account.client('kafka', session).list_clusters()['ClusterInfoList'])
            self.assertEqual(
                aws.expect_error(self.account.client('sts', session).get_session_token)[:2],
                (403, 'AccessDenied'),
            )
            self.assertEqual(
                aws.expect_error(self.account.client('iam', session).create_access_key, UserName='alice')[0],
                403,
            )

    def test_the_owners_workload_needs_no_login(self):
        ctl_output(self.data_dir, 'workload', 'run', 'seen', '--rate', 100, '--duration', '1s')

    def test_the_clusters_policy_admits_the_principals_it_names(self):
        self.set_policy(('Allow', 'sts:AssumeRole', '*'))
        self.kafka.put_cluster_policy(
            ClusterArn=self.arn,
            Policy=json.dumps(
                {
                    'Statement': {
                        'Effect': 'Allow',
                        'Principal': {'AWS': 'arn:aws:iam::000000000000:user/alice'},
                        'Action': 'kafka-cluster:Connect',
                        'Resource': self.arn,
                    }
                }
            ),
        )
        self.assertTrue(self.connect_with_iam(self.alice))
        self.kafka.delete_cluster_policy(ClusterArn=self.arn)
        self.assertIsNone(self.connect_with_iam(self.alice))


if __name__ == '__main__':
    unittest.main(warnings='ignore')
