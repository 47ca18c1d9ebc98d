"""Whatever is revoked or replaced stops working: rules, ranges, keys, sessions, passwords, CAs and tokens."""

import datetime
import json
import os
import ssl
import subprocess
import unittest
from unittest import mock

from harness import aws, aws_emulator
from harness.aws import expect_error
from aws_msk_iam_sasl_signer import MSKAuthTokenProvider
from harness.raw_client import RawConnection, ctl_output
from harness.root import needs_root
from harness.server import Folder, Server
from harness.vpc import Vpc, permission
from harness.waiting import until, until_equal

LOCAL, OTHER = '10.0.0.0/16', '10.9.0.0/16'
EVERYTHING = {'PolicyName': 'all', 'PolicyDocument': aws.policy(('Allow', '*', '*'))}
TRUST = json.dumps(
    {
        'Statement': [
            {
                'Effect': 'Allow',
                'Action': 'sts:AssumeRole',
                'Principal': {'AWS': 'arn:aws:iam::000000000000:root'},
            }
        ]
    }
)


def logs_in(brokers, ca_file, keys):
    with mock.patch.dict(os.environ, keys):
        token = MSKAuthTokenProvider.generate_auth_token(aws.REGION)[0]
    with RawConnection(brokers, ca_file) as connection:
        return connection.log_in(b'OAUTHBEARER', f'n,,\1auth=Bearer {token}\1\1'.encode())


class NetworkRules(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        os.environ['XDG_CACHE_HOME'] = aws_emulator.cache_home()
        aws.serve(cls)
        cls.vpc = Vpc(cls.account)
        cls.ec2, cls.group = cls.vpc.ec2, cls.vpc.group('brokers')
        cls.brokers = cls.account.brokers(cls.vpc.cluster('guarded', cls.group, **aws.PLAIN))

    def tearDown(self):
        if permissions := self.permissions():
            self.vpc.revoke(self.group, *permissions)

    def permissions(self):
        return self.ec2.describe_security_groups(GroupIds=[self.group])['SecurityGroups'][0]['IpPermissions']

    def assert_admitted(self):
        with RawConnection(self.brokers) as connection:
            self.assertTrue(connection.responds())

    def assert_blocked(self):
        with RawConnection(self.brokers) as connection:
            connection.socket.settimeout(0.2)
            self.assertRaises(TimeoutError, connection.responds)

    def test_a_rule_is_revoked_however_the_request_spells_it(self):
        default = self.vpc.default_group
        described_pair = [{'GroupId': default, 'UserId': '000000000000', 'Description': 'clients'}]

        for allowed, revoked in (
            ([permission(9092, LOCAL, OTHER)], permission(9092, LOCAL)),
            ([permission(9092, OTHER, default)], permission(9092, default)),
            ([permission(9092, LOCAL), permission(9092, default)], permission(9092, default, LOCAL)),
            ([permission(9092, LOCAL), permission(9092, OTHER, LOCAL)], permission(9092, LOCAL)),
            ([permission(9092, UserIdGroupPairs=described_pair)], permission(9092, default)),
            ([permission(9092, '10.0.3.4/16', IpProtocol='6')], permission(9092, LOCAL)),
            ([permission(0, LOCAL, IpProtocol='-1')], permission(-1, LOCAL, IpProtocol='-1')),
        ):
            with self.subTest(allowed):
                self.vpc.allow(self.group, *allowed)
                self.assert_admitted()
                self.vpc.revoke(self.group, revoked)
                self.assert_blocked()
                self.assertEqual([item['IpRanges'] for item in self.permissions()], [[{'CidrIp': OTHER}]])

    def test_each_range_has_an_id_by_which_it_is_modified_and_revoked(self):
        first, second = self.vpc.allow(self.group, permission(9092, LOCAL, OTHER))

        def modify(rule, cidr):
            self.ec2.modify_security_group_rules(
                GroupId=self.group,
                SecurityGroupRules=[
                    {
                        'SecurityGroupRuleId': rule,
                        'SecurityGroupRule': {
                            'IpProtocol': 'tcp',
                            'FromPort': 9092,
                            'ToPort': 9092,
                            'CidrIpv4': cidr,
                        },
                    }
                ],
            )

        self.assertEqual(expect_error(modify, second, LOCAL)[1], 'InvalidPermission.Duplicate')
        modify(first, '10.8.0.0/16')
        self.assert_blocked()

        modify(second, LOCAL)
        self.assert_admitted()
        self.ec2.revoke_security_group_ingress(GroupId=self.group, SecurityGroupRuleIds=[second])
        self.assert_blocked()

        self.ec2.revoke_security_group_ingress(
            GroupId=self.group, IpProtocol='tcp', FromPort=9092, ToPort=9092, CidrIp='10.8.0.0/16'
        )
        self.assertEqual(self.permissions(), [])

    def test_a_refused_request_changes_nothing(self):
        clients = self.vpc.group('clients')
        rule, _ = self.vpc.allow(self.group, permission(9092, LOCAL, clients))
        before = self.permissions()

        for code, request in (
            ('InvalidPermission.NotFound', {'IpPermissions': [permission(9092, LOCAL, OTHER)]}),
            ('InvalidPermission.NotFound', {'IpPermissions': [permission(9092, LOCAL, ToPort=9098)]}),
            ('InvalidSecurityGroupRuleId.NotFound', {'SecurityGroupRuleIds': [rule, 'sgr-0']}),
            ('MissingParameter', {'IpPermissions': [permission(9092)]}),
            ('DryRunOperation', {'SecurityGroupRuleIds': [rule], 'DryRun': True}),
        ):
            self.assertEqual(
                expect_error(self.ec2.revoke_security_group_ingress, GroupId=self.group, **request)[1], code
            )
        self.assertEqual(
            expect_error(self.ec2.delete_security_group, GroupId=clients)[1], 'DependencyViolation'
        )
        self.assertEqual(self.permissions(), before)

    def test_a_replaced_firewall_range_is_refused(self):
        data = self.account.data_dir('guarded')
        self.vpc.allow(self.group, permission(9092, LOCAL))
        self.addCleanup(ctl_output, data, 'cluster', 'firewall', 'clear')
        for cidr, expected in ('127.0.0.0/8', True), (OTHER, False):
            ctl_output(data, 'cluster', 'firewall', 'set', cidr)
            with RawConnection(self.brokers) as connection:
                self.assertEqual(connection.responds(), expected)

    def test_the_default_rule_is_revoked_while_the_cluster_is_stopped(self):
        folder = self.enterContext(Folder())
        with aws.Account(folder) as account:
            vpc, data = Vpc(account), account.data_dir('stopped')
            self.brokers = account.brokers(vpc.cluster('stopped', vpc.default_group, **aws.PLAIN))
            self.assert_admitted()
            ctl_output(data, 'cluster', 'stop', '--yes')
            vpc.revoke(vpc.default_group, permission(0, vpc.default_group, IpProtocol='-1'))

        with Server('--data-dir', data):
            self.assert_blocked()


class Credentials(unittest.TestCase):
    """The account treats unknown keys as the root's, so a revoked key must not merely be forgotten."""

    @classmethod
    def setUpClass(cls):
        aws.serve(cls)
        cls.iam, cls.pca = cls.account.client('iam'), cls.account.client('acm-pca')
        configuration = {'KeyAlgorithm': 'RSA_2048', 'SigningAlgorithm': 'SHA256WITHRSA', 'Subject': {}}
        cls.authorities = [
            cls.pca.create_certificate_authority(
                CertificateAuthorityType='ROOT', CertificateAuthorityConfiguration=configuration
            )['CertificateAuthorityArn']
            for _ in range(2)
        ]
        cls.arn = cls.account.create(
            'secured',
            Provisioned=aws.provisioned(
                ClientAuthentication={
                    'Sasl': {'Iam': {'Enabled': True}, 'Scram': {'Enabled': True}},
                    'Tls': {'CertificateAuthorityArnList': cls.authorities[:1]},
                }
            ),
        )
        cls.kafka.create_topic(ClusterArn=cls.arn, TopicName='orders', PartitionCount=1, ReplicationFactor=2)

    def works(self, keys):
        """The endpoint and the brokers must agree."""
        accepted = logs_in(self.account.brokers(self.arn, 'SaslIam'), self.account.ca_file, keys)
        call = self.account.client('kafka', keys).list_clusters
        self.assertTrue(call() if accepted else expect_error(call)[0] == 403)
        return accepted

    def create_role(self, name):
        self.iam.create_role(RoleName=name, AssumeRolePolicyDocument=TRUST)
        self.iam.put_role_policy(RoleName=name, **EVERYTHING)

    def assume(self, name):
        session = self.account.client('sts').assume_role(
            RoleArn=f'arn:aws:iam::000000000000:role/{name}', RoleSessionName='test'
        )
        return aws.keys_of(session['Credentials'])

    def test_an_inactive_or_deleted_key_is_refused(self):
        self.iam.create_user(UserName='ann')
        self.iam.put_user_policy(UserName='ann', **EVERYTHING)
        keys = aws.keys_of(self.iam.create_access_key(UserName='ann')['AccessKey'])
        key = {'UserName': 'ann', 'AccessKeyId': keys['AWS_ACCESS_KEY_ID']}

        for status in 'Inactive', 'Active':
            self.iam.update_access_key(**key, Status=status)
            self.assertEqual(self.works(keys), status == 'Active')
        self.iam.delete_access_key(**key)
        self.assertFalse(self.works(keys))

    def test_a_session_ends_with_its_policy_and_does_not_return_with_a_new_role_of_the_same_name(self):
        self.create_role('app')
        session = self.assume('app')
        self.assertTrue(self.works(session))
        self.iam.delete_role_policy(RoleName='app', PolicyName='all')
        self.assertFalse(self.works(session))

        self.iam.delete_role(RoleName='app')
        self.create_role('app')
        self.assertEqual([self.works(session), self.works(self.assume('app'))], [False, True])

    def test_a_policy_revokes_the_older_sessions(self):
        self.create_role('leaked')
        session = self.assume('leaked')
        self.assertTrue(self.works(session))

        now = datetime.datetime.now(datetime.timezone.utc).isoformat(timespec='milliseconds')
        self.iam.put_role_policy(
            RoleName='leaked',
            PolicyName='AWSRevokeOlderSessions',
            PolicyDocument=json.dumps(
                {
                    'Statement': [
                        {
                            'Effect': 'Deny',
                            'Action': '*',
                            'Resource': '*',
                            'Condition': {'DateLessThan': {'aws:TokenIssueTime': now}},
                        }
                    ]
                }
            ),
        )
        self.assertEqual([self.works(session), self.works(self.assume('leaked'))], [False, True])

    def test_a_rotated_or_disassociated_secret_is_refused(self):
        secret = self.account.secret('AmazonMSK_bob', 'bob', 'first')
        brokers = self.account.brokers(self.arn, 'SaslScram')
        login = {
            'security.protocol': 'SASL_SSL',
            'sasl.mechanism': 'SCRAM-SHA-512',
            'ssl.ca.location': self.account.ca_file,
            'sasl.username': 'bob',
        }

        def valid_passwords():
            return [
                word
                for word in ('first', 'second')
                if aws.round_trip(brokers, 'orders', **login, **{'sasl.password': word}) is None
            ]

        self.kafka.batch_associate_scram_secret(ClusterArn=self.arn, SecretArnList=[secret])
        until_equal(valid_passwords, ['first'])
        self.account.client('secretsmanager').put_secret_value(
            SecretId=secret, SecretString=json.dumps({'username': 'bob', 'password': 'second'})
        )
        until_equal(valid_passwords, ['second'])
        self.kafka.batch_disassociate_scram_secret(ClusterArn=self.arn, SecretArnList=[secret])
        until_equal(valid_passwords, [])

    def client_context(self, authority):
        file = f'{self.account.folder}/client.pem'
        request = subprocess.run(
            ['openssl', 'req', '-new', '-newkey', 'rsa:2048', '-nodes', '-subj', '/CN=app', '-keyout', file],
            capture_output=True,
            check=True,
        ).stdout
        issued = self.pca.issue_certificate(
            CertificateAuthorityArn=authority,
            Csr=request,
            SigningAlgorithm='SHA256WITHRSA',
            Validity={'Value': 3, 'Type': 'DAYS'},
        )['CertificateArn']
        with open(file, 'a') as key:
            key.write(
                self.pca.get_certificate(CertificateAuthorityArn=authority, CertificateArn=issued)[
                    'Certificate'
                ]
            )

        context = ssl.create_default_context(cafile=self.account.ca_file)
        context.load_cert_chain(file)
        return context

    def test_the_clients_of_a_replaced_ca_are_refused(self):
        def is_accepted(context):
            with mock.patch('ssl.create_default_context', return_value=context):
                with RawConnection(brokers, self.account.ca_file) as connection:
                    return connection.responds()

        brokers = self.account.brokers(self.arn, 'Tls')
        old, new = map(self.client_context, self.authorities)
        self.assertEqual([is_accepted(old), is_accepted(new)], [True, False])

        self.kafka.update_security(
            ClusterArn=self.arn,
            CurrentVersion=self.account.info(self.arn)['CurrentVersion'],
            ClientAuthentication={'Tls': {'CertificateAuthorityArnList': self.authorities[1:]}},
        )
        self.account.active(self.arn)
        until(lambda: is_accepted(new), 'the new CA is trusted')
        self.assertFalse(is_accepted(old))


class ContainerToken(unittest.TestCase):
    @needs_root
    def test_as_root_a_replaced_token_is_refused_with_and_without_the_account(self):
        arguments = (
            '--container',
            '--preset',
            'single',
            '--listeners',
            'iam',
            '--data-dir',
            self.enterContext(Folder()),
        )
        first, second = 'a' * 16, 'b' * 16
        keys = {'AWS_ACCESS_KEY_ID': 'riparium', 'AWS_SECRET_ACCESS_KEY': first}
        for token, more in (first, ['--aws']), (second, []), (second, ['--aws']):
            with Server(*arguments, *more, environment={**os.environ, 'RIPARIUM_TOKEN': token}) as server:
                self.assertEqual(
                    logs_in(server.ready['listeners']['iam'], server.ready['ca'], keys), token == first, more
                )


if __name__ == '__main__':
    unittest.main(warnings='ignore')
