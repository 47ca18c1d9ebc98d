"""Tests what the life cycles of IAM, KMS, Secrets Manager, Private CA and Logs resources change for their
callers.

terraform_slow_test.py runs the same operations through the AWS provider.
"""

import json
import pathlib
import subprocess
import time
import unittest

from harness import aws
from harness.aws import expect_error, policy
from harness.server import Folder

AWS_POLICY = 'arn:aws:iam::aws:policy/'


def resource_policy(effect, principal, action, **more):
    return json.dumps(
        {
            'Statement': {
                'Effect': effect,
                'Principal': {'AWS': principal},
                'Action': action,
                'Resource': '*',
                **more,
            }
        }
    )


class LifeCycles(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        aws.serve(cls)
        cls.iam, cls.kms, cls.secrets, cls.logs = map(
            cls.account.client, ('iam', 'kms', 'secretsmanager', 'logs')
        )

    def user(self, name, **more):
        """Creates a user, and returns its ARN and its key."""
        arn = self.iam.create_user(UserName=name, **more)['User']['Arn']
        return arn, aws.keys_of(self.iam.create_access_key(UserName=name)['AccessKey'])

    def decision(self, arn, action):
        return self.iam.simulate_principal_policy(PolicySourceArn=arn, ActionNames=[action])[
            'EvaluationResults'
        ][0]['EvalDecision']

    def test_aws_managed_policies_grant_their_actions(self):
        arn, _ = self.user('reader')
        for listed in self.iam.list_policies(Scope='AWS')['Policies']:
            self.iam.attach_user_policy(
                UserName='reader', PolicyArn=listed['Arn']
            )  # It fails if the policy cannot be parsed.
            self.iam.detach_user_policy(UserName='reader', PolicyArn=listed['Arn'])

        for name in 'service-role/AWSLambdaMSKExecutionRole', 'NotIncluded':
            self.iam.attach_user_policy(UserName='reader', PolicyArn=AWS_POLICY + name)
        self.assertEqual(
            [
                self.decision(arn, action)
                for action in ('kafka:GetBootstrapBrokers', 'logs:PutLogEvents', 'kafka:DeleteCluster')
            ],
            ['allowed', 'allowed', 'implicitDeny'],
        )
        self.assertIn('NotIncluded, so it grants nothing', json.dumps(self.account.call_raw('GetAccount')))

        self.assertEqual(
            expect_error(self.iam.delete_policy, PolicyArn=AWS_POLICY + 'AdministratorAccess')[0], 403
        )

    def test_the_policies_of_a_group_apply_to_its_members(self):
        arn, _ = self.user('member')
        decisions = lambda: [
            self.decision(arn, action) for action in ('kafka:ListClusters', 'kafka:DeleteCluster')
        ]
        self.iam.create_group(GroupName='team.a')
        self.iam.attach_group_policy(GroupName='team.a', PolicyArn=AWS_POLICY + 'AmazonMSKFullAccess')
        self.iam.put_group_policy(
            GroupName='team.a', PolicyName='n' * 128, PolicyDocument=policy(('Deny', 'kafka:Delete*', '*'))
        )

        self.iam.add_user_to_group(GroupName='team.a', UserName='member')
        self.assertEqual(decisions(), ['allowed', 'explicitDeny'])
        self.assertEqual(expect_error(self.iam.delete_group, GroupName='team.a')[1], 'DeleteConflict')

        self.iam.remove_user_from_group(GroupName='team.a', UserName='member')
        self.assertEqual(decisions(), ['implicitDeny', 'implicitDeny'])

    def test_a_deleted_service_linked_role_leaves_its_instance_profile(self):
        role = self.iam.create_service_linked_role(AWSServiceName='kafka.amazonaws.com')['Role']['RoleName']
        profile = {'InstanceProfileName': 'linked'}
        self.iam.create_instance_profile(**profile)
        self.addCleanup(self.iam.delete_instance_profile, **profile)
        self.iam.add_role_to_instance_profile(**profile, RoleName=role)

        self.iam.delete_service_linked_role(RoleName=role)
        self.assertEqual(self.iam.get_instance_profile(**profile)['InstanceProfile']['Roles'], [])

    def test_a_condition_can_name_the_account_of_the_resource(self):
        arn, _ = self.user('publisher')
        statements = [
            {'Effect': 'Allow', 'Action': action, 'Resource': '*', 'Condition': {test: {key: '000000000000'}}}
            for action, test, key in (
                ('s3:PutObject', 'StringEquals', 'aws:ResourceAccount'),
                ('s3:GetObject', 'StringNotEquals', 's3:ResourceAccount'),
            )
        ]
        self.iam.put_user_policy(
            UserName='publisher', PolicyName='assets', PolicyDocument=json.dumps({'Statement': statements})
        )

        self.assertEqual(
            [self.decision(arn, action) for action in ('s3:PutObject', 's3:GetObject')],
            ['allowed', 'implicitDeny'],
        )

    def test_the_default_version_and_the_boundary_decide(self):
        arn, _ = self.user('bounded')
        own = self.iam.create_policy(
            PolicyName='own', Path='/team/', PolicyDocument=policy(('Allow', 'kafka:List*', '*'))
        )['Policy']['Arn']
        self.iam.attach_user_policy(UserName='bounded', PolicyArn=own)

        self.iam.create_policy_version(PolicyArn=own, PolicyDocument=policy(('Allow', 'kafka:*', '*')))
        self.assertEqual(self.decision(arn, 'kafka:DeleteCluster'), 'implicitDeny')

        self.iam.set_default_policy_version(PolicyArn=own, VersionId='v2')
        self.assertEqual(self.decision(arn, 'kafka:DeleteCluster'), 'allowed')

        self.iam.put_user_permissions_boundary(
            UserName='bounded', PermissionsBoundary=AWS_POLICY + 'AmazonMSKReadOnlyAccess'
        )
        self.assertEqual(
            [
                self.decision(arn, action)
                for action in ('kafka:DeleteCluster', 'kafka:ListClusters', 'kms:DescribeKey')
            ],
            ['implicitDeny', 'allowed', 'implicitDeny'],
        )

        self.assertEqual(
            expect_error(self.iam.delete_policy_version, PolicyArn=own, VersionId='v2')[1], 'DeleteConflict'
        )
        self.assertEqual(
            expect_error(self.iam.get_policy, PolicyArn=own.replace('/team', ''))[1], 'NoSuchEntity'
        )

    def test_a_key_with_the_arn_of_a_user_grants_nothing_in_iam(self):
        arn, keys = self.user('mallory')
        encryption = {'EncryptionAtRest': {'DataVolumeKMSKeyId': arn}}
        cluster = self.account.kafka.create_cluster_v2(
            ClusterName='decoy', Provisioned=aws.provisioned(EncryptionInfo=encryption)
        )
        self.addCleanup(
            lambda: self.account.kafka.delete_cluster(
                ClusterArn=self.account.active(cluster['ClusterArn'])['ClusterArn']
            )
        )
        self.kms.put_key_policy(KeyId=arn, Policy=resource_policy('Allow', arn, '*'))
        attach = self.account.client('iam', keys).attach_user_policy
        self.assertEqual(
            expect_error(attach, UserName='mallory', PolicyArn=AWS_POLICY + 'AdministratorAccess')[0], 403
        )

    def test_a_key_policy_shuts_out_those_whom_it_does_not_name(self):
        owner, _ = self.user('key-owner')
        _, keys = self.user('outsider')
        self.iam.attach_user_policy(UserName='outsider', PolicyArn=AWS_POLICY + 'AdministratorAccess')
        disable = self.account.client('kms', keys).disable_key

        key = self.kms.create_key(Policy=resource_policy('Allow', owner, 'kms:*'))['KeyMetadata']['Arn']
        self.assertEqual(expect_error(disable, KeyId=key)[1], 'AccessDeniedException')

        self.kms.put_key_policy(KeyId=key, Policy=resource_policy('Allow', '000000000000', 'kms:*'))
        disable(KeyId=key)

    def test_encryption_that_would_not_happen_is_refused_without_placeholders(self):
        group = {'logGroupName': 'encrypted', 'kmsKeyId': self.kms.create_key()['KeyMetadata']['Arn']}
        self.assertIn('--placeholders', expect_error(self.logs.create_log_group, **group)[2])

        with Folder() as folder, aws.Account(folder, '--placeholders') as lenient:
            lenient.client('logs').create_log_group(**group)
            self.assertIn('stored unencrypted', str(lenient.call_raw('GetAccount')['notes']))

    def test_a_series_that_is_too_long_is_refused_or_marked_as_partial(self):
        cloudwatch, metric = self.account.client('cloudwatch'), {'Namespace': 'Shop', 'MetricName': 'Orders'}
        cloudwatch.put_metric_data(Namespace='Shop', MetricData=[{'MetricName': 'Orders', 'Value': 1}])
        hour = {'StartTime': time.time() - 3600, 'EndTime': time.time() + 1}

        refusal = expect_error(
            cloudwatch.get_metric_statistics, **metric, **hour, Period=1, Statistics=['Sum']
        )
        self.assertEqual(refusal[1], 'InvalidParameterCombination')
        for period, status in (1, 'PartialData'), (60, 'Complete'):
            query = {'Id': 'a', 'MetricStat': {'Metric': metric, 'Period': period, 'Stat': 'Sum'}}
            results = cloudwatch.get_metric_data(MetricDataQueries=[query], **hour)['MetricDataResults']
            self.assertEqual(results[0]['StatusCode'], status)

    def test_a_deny_by_resource_tag_applies_to_every_service(self):
        arn, keys = self.user('untrusted')
        self.iam.put_user_policy(
            UserName='untrusted',
            PolicyName='tags',
            PolicyDocument=json.dumps(
                {
                    'Statement': [
                        {'Effect': 'Allow', 'Action': '*', 'Resource': '*'},
                        {
                            'Effect': 'Deny',
                            'Action': '*',
                            'Resource': '*',
                            'Condition': {'StringEquals': {'aws:ResourceTag/stage': 'prod'}},
                        },
                    ]
                }
            ),
        )
        iam, sts, kms, secrets, logs = (
            self.account.client(name, keys) for name in ('iam', 'sts', 'kms', 'secretsmanager', 'logs')
        )

        for stage in 'dev', 'prod':
            name, tags = f'staged-{stage}', [{'Key': 'stage', 'Value': stage}]
            role = self.iam.create_role(
                RoleName=name,
                Tags=tags,
                AssumeRolePolicyDocument=resource_policy('Allow', arn, 'sts:AssumeRole'),
            )
            key = self.kms.create_key(Tags=[{'TagKey': 'stage', 'TagValue': stage}])['KeyMetadata']['Arn']
            self.secrets.create_secret(Name=name, SecretString='value', Tags=tags)
            self.logs.create_log_group(logGroupName=name, tags={'stage': stage})

            for call, parameters in (
                (iam.get_role, {'RoleName': name}),
                (sts.assume_role, {'RoleArn': role['Role']['Arn'], 'RoleSessionName': 'one'}),
                (kms.describe_key, {'KeyId': key}),
                (secrets.get_secret_value, {'SecretId': name}),
                (logs.describe_log_streams, {'logGroupName': name}),
            ):
                if stage == 'dev':
                    call(**parameters)
                else:
                    self.assertEqual(expect_error(call, **parameters)[0], 403)

    def test_moving_an_alias_needs_the_permission_for_both_keys(self):
        _, keys = self.user('mover')
        own, other = (self.kms.create_key()['KeyMetadata']['Arn'] for _ in range(2))
        self.kms.create_alias(AliasName='alias/contested', TargetKeyId=other)
        self.iam.put_user_policy(
            UserName='mover', PolicyName='own', PolicyDocument=policy(('Allow', 'kms:*', own))
        )
        self.assertEqual(
            expect_error(
                self.account.client('kms', keys).update_alias, AliasName='alias/contested', TargetKeyId=own
            )[0],
            403,
        )

    def test_a_policy_can_name_a_path(self):
        arn, keys = self.user('walker', Path='/people/')
        trust = resource_policy(
            'Allow', arn, 'sts:AssumeRole', Condition={'ArnLike': {'aws:PrincipalArn': '*:user/people/*'}}
        )
        roles = {
            path: self.iam.create_role(RoleName=path, Path=f'/{path}/', AssumeRolePolicyDocument=trust)[
                'Role'
            ]['Arn']
            for path in ('open', 'shut')
        }
        self.iam.put_user_policy(
            UserName='walker',
            PolicyName='roles',
            PolicyDocument=policy(('Allow', 'iam:GetRole', '*'), ('Deny', '*', 'arn:aws:iam::*:role/shut/*')),
        )

        sts, iam = self.account.client('sts', keys), self.account.client('iam', keys)
        self.assertEqual(sts.get_caller_identity()['Arn'], 'arn:aws:iam::000000000000:user/people/walker')
        self.assertEqual(iam.get_role(RoleName='open')['Role']['Arn'], roles['open'])
        self.assertEqual(expect_error(iam.get_role, RoleName='shut')[0], 403)

        sts.assume_role(RoleArn=roles['open'], RoleSessionName='one')
        self.assertIn(
            'MaxSessionDuration',
            expect_error(sts.assume_role, RoleArn=roles['open'], RoleSessionName='one', DurationSeconds=3601)[
                2
            ],
        )
        for role in roles['shut'], roles['shut'].replace('/shut/', '/'):
            self.assertEqual(expect_error(sts.assume_role, RoleArn=role, RoleSessionName='one')[0], 403)

    def test_an_inactive_access_key_is_rejected(self):
        _, keys = self.user('paused')
        key = {'UserName': 'paused', 'AccessKeyId': keys['AWS_ACCESS_KEY_ID']}
        self.iam.update_access_key(**key, Status='Inactive')
        self.assertEqual(
            expect_error(self.account.client('sts', keys).get_caller_identity)[1], 'InvalidClientTokenId'
        )
        self.iam.update_access_key(**key, Status='Active')
        self.account.client('sts', keys).get_caller_identity()

    def test_a_secret_follows_its_policy_its_key_and_its_labels(self):
        arn, keys = self.user('guest')
        key = self.kms.create_key()['KeyMetadata']['KeyId']
        first = self.secrets.create_secret(Name='shared', KmsKeyId=key, SecretString='first')['VersionId']
        for _ in 'attempt', 'retry':
            second = self.secrets.put_secret_value(
                SecretId='shared', SecretString='second', ClientRequestToken='t' * 32
            )['VersionId']
        self.secrets.update_secret_version_stage(
            SecretId='shared', VersionStage='AWSCURRENT', RemoveFromVersionId=second, MoveToVersionId=first
        )

        read = self.account.client('secretsmanager', keys).get_secret_value
        self.assertEqual(expect_error(read, SecretId='shared')[0], 403)

        self.secrets.put_resource_policy(
            SecretId='shared', ResourcePolicy=resource_policy('Allow', arn, 'secretsmanager:GetSecretValue')
        )
        self.assertEqual(read(SecretId='shared')['SecretString'], 'first')

        self.kms.schedule_key_deletion(KeyId=key)
        self.assertEqual(expect_error(read, SecretId='shared')[1], 'DecryptionFailure')
        self.assertEqual(expect_error(self.kms.enable_key, KeyId=key)[1], 'KMSInvalidStateException')

        self.kms.cancel_key_deletion(KeyId=key)
        self.kms.enable_key(KeyId=key)
        self.assertEqual(read(SecretId='shared')['SecretString'], 'first')

        self.assertRegex(
            self.secrets.get_random_password(PasswordLength=9, ExcludePunctuation=True, ExcludeNumbers=True)[
                'RandomPassword'
            ],
            '^[a-zA-Z]{9}$',
        )

    def test_a_private_ca_is_activated_disabled_and_deleted(self):
        pca = self.account.client('acm-pca')
        ca = {
            'CertificateAuthorityArn': pca.create_certificate_authority(
                CertificateAuthorityType='ROOT',
                CertificateAuthorityConfiguration={
                    'KeyAlgorithm': 'RSA_2048',
                    'SigningAlgorithm': 'SHA256WITHRSA',
                    'Subject': {},
                },
            )['CertificateAuthorityArn']
        }

        request = pca.get_certificate_authority_csr(**ca)['Csr']
        self.assertEqual(pca.get_certificate_authority_csr(**ca)['Csr'], request)
        subprocess.run(
            ['openssl', 'req', '-verify', '-noout'], input=request.encode(), capture_output=True, check=True
        )

        issue = {
            **ca,
            'Csr': request,
            'SigningAlgorithm': 'SHA256WITHRSA',
            'Validity': {'Value': 1, 'Type': 'YEARS'},
            'TemplateArn': 'arn:aws:acm-pca:::template/RootCACertificate/V1',
        }
        root = pca.get_certificate(**ca, CertificateArn=pca.issue_certificate(**issue)['CertificateArn'])[
            'Certificate'
        ]

        self.assertEqual(
            expect_error(pca.import_certificate_authority_certificate, **ca, Certificate='other')[1],
            'CertificateMismatchException',
        )
        pca.import_certificate_authority_certificate(**ca, Certificate=root)
        self.assertEqual(expect_error(pca.delete_certificate_authority, **ca)[1], 'InvalidStateException')

        pca.update_certificate_authority(**ca, Status='DISABLED')
        self.assertEqual(expect_error(pca.issue_certificate, **issue)[1], 'InvalidStateException')

        pca.delete_certificate_authority(**ca)
        self.assertEqual(
            pca.describe_certificate_authority(**ca)['CertificateAuthority']['Status'], 'DELETED'
        )

    def test_log_events_are_paged_expire_and_stay_out_of_the_store(self):
        group, now, day = {'logGroupName': '../app'}, int(time.time() * 1000), 86_400_000
        stream = {**group, 'logStreamName': 'main'}
        self.logs.create_log_group(**group)

        events = [{'timestamp': now + days * day, 'message': f'day {days}'} for days in (-20, -3, 0, 0, 1)]
        self.assertEqual(
            expect_error(self.logs.put_log_events, **stream, logEvents=events)[1], 'ResourceNotFoundException'
        )

        self.logs.create_log_stream(**stream)
        self.assertIn(
            'chronological', expect_error(self.logs.put_log_events, **stream, logEvents=events[::-1])[2]
        )
        self.assertEqual(
            self.logs.put_log_events(**stream, logEvents=events)['rejectedLogEventsInfo'],
            {'tooOldLogEventEndIndex': 1, 'tooNewLogEventStartIndex': 4},
        )

        messages = lambda page: [event['message'] for event in page['events']]
        first = self.logs.get_log_events(**stream, startFromHead=True, limit=2)
        second = self.logs.get_log_events(**stream, nextToken=first['nextForwardToken'])
        end = self.logs.get_log_events(**stream, nextToken=second['nextForwardToken'])
        self.assertEqual(
            (messages(first), messages(second), messages(end)), (['day -3', 'day 0'], ['day 0'], [])
        )
        self.assertEqual(end['nextForwardToken'], second['nextForwardToken'])
        self.assertEqual(
            self.logs.get_log_events(**stream, nextToken=second['nextBackwardToken'])['events'],
            first['events'],
        )

        self.logs.put_retention_policy(**group, retentionInDays=1)
        self.assertEqual(
            messages(self.logs.filter_log_events(**group, filterPattern='day')), ['day 0', 'day 0']
        )
        self.assertEqual(self.logs.describe_log_streams(**group)['logStreams'][0]['lastEventTimestamp'], now)

        folder = pathlib.Path(self.account.folder)
        self.assertNotIn('day 0', (folder / 'account.json').read_text())
        self.logs.delete_log_group(**group)
        self.assertEqual(list((folder / 'log-groups').iterdir()), [])


if __name__ == '__main__':
    unittest.main(warnings='ignore')
