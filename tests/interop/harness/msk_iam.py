"""A cluster with an IAM listener, for tests of signers and policies."""

import os
import subprocess
from unittest import mock

from harness import aws
from harness.aws import policy
from aws_msk_iam_sasl_signer import MSKAuthTokenProvider
from harness.raw_client import RawConnection


class WithIam:
    """A mixin with a cluster that requires IAM, the topic `seen` and the user alice."""

    provisioned = aws.provisioned(KafkaVersion='4.1.x.kraft')

    @classmethod
    def setUpClass(cls):
        aws.serve(cls, '--enforce-iam')
        cls.arn = cls.account.create(
            'guarded',
            Provisioned={**cls.provisioned, 'ClientAuthentication': {'Sasl': {'Iam': {'Enabled': True}}}},
        )
        cls.brokers, cls.data_dir = cls.account.brokers(cls.arn, 'SaslIam'), cls.account.data_dir('guarded')
        cls.kafka.create_topic(
            ClusterArn=cls.arn,
            TopicName='seen',
            PartitionCount=1,
            ReplicationFactor=cls.provisioned['NumberOfBrokerNodes'],
        )
        cls.iam = cls.account.client('iam')
        cls.iam.create_user(UserName='alice')
        cls.alice = aws.keys_of(cls.iam.create_access_key(UserName='alice')['AccessKey'])

    def set_policy(self, *statements):
        self.iam.put_user_policy(UserName='alice', PolicyName='own', PolicyDocument=policy(*statements))

    def connect_with_iam(self, keys, broker=None, region=aws.REGION):
        """Returns an authenticated connection, or None if the login is rejected."""
        with mock.patch.dict(os.environ, keys):
            token = MSKAuthTokenProvider.generate_auth_token(region)[0]
        connection = RawConnection(broker or self.brokers, self.account.ca_file)
        self.addCleanup(connection.__exit__)
        return (
            connection
            if connection.log_in(b'OAUTHBEARER', f'n,,\1auth=Bearer {token}\1\1'.encode())
            else None
        )

    def command_runner(self, *command, **more):
        def attempt(environment):
            done = subprocess.run(
                command, env={**environment, **more}, capture_output=True, text=True, timeout=90, check=False
            )
            return done.stdout + done.stderr

        return attempt

    def check_signer(self, attempt, refused='Access denied'):
        """`attempt` runs a client in the given environment and returns its output."""
        self.set_policy(('Allow', 'kafka-cluster:*', '*'))
        session = aws.keys_of(self.account.client('sts', self.alice).get_session_token()['Credentials'])
        for keys in self.alice, session:
            self.assertIn('seen', attempt(self.account.environment_of(keys)))
        self.assertIn(
            refused, attempt(self.account.environment_of({**self.alice, 'AWS_SECRET_ACCESS_KEY': 'a guess'}))
        )
