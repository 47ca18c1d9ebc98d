"""Tests the AWS endpoint with bad input and across crashes: errors match those of AWS, and no change is left
half done.
"""

import datetime
import http.client
import json
import os
import pathlib
import resource
import socket
import ssl
import stat
import subprocess
import unittest
from unittest import mock

import confluent_kafka

from harness import aws
from harness.aws import Account, expect_error, provisioned
from harness.raw_client import RawConnection, ctl_output
from harness.server import CTL, Folder, Server
from harness.waiting import until


class BadInput(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        aws.serve(cls, '--enforce-iam', '--strict')
        cls.arn = cls.account.create('kept', Provisioned=provisioned(**aws.PLAIN))
        cls.port = int(cls.account.endpoint.rsplit(':', 1)[1])

    def setUp(self):
        store_file = pathlib.Path(self.account.folder, 'account.json')
        before = store_file.read_text()
        self.addCleanup(lambda: self.assertEqual(store_file.read_text(), before))

    def raw_request(self, method, path, body=None, **headers):
        connection = http.client.HTTPConnection('127.0.0.1', self.port, timeout=30)
        connection.request(method, path, body, headers)
        response = connection.getresponse()
        connection.close()
        return response.status, response.getheader('x-amzn-ErrorType')

    def test_bad_credentials_are_rejected(self):
        for keys, expected in (
            ({**self.account.root, 'AWS_SECRET_ACCESS_KEY': 'guess'}, 'InvalidSignatureException'),
            (
                {'AWS_ACCESS_KEY_ID': 'AKIANOBODY', 'AWS_SECRET_ACCESS_KEY': 'x'},
                'UnrecognizedClientException',
            ),
        ):
            self.assertEqual(
                expect_error(self.account.client('kafka', keys).delete_cluster, ClusterArn=self.arn)[:2],
                (403, expected),
            )
        self.assertEqual(
            self.raw_request('GET', '/v1/clusters'), (403, 'MissingAuthenticationTokenException')
        )
        self.assertEqual(
            self.raw_request('GET', '/v1/clusters', Authorization='AWS4-HMAC-SHA256 Credential='),
            (403, 'IncompleteSignatureException'),
        )
        self.assertEqual(
            self.raw_request('GET', '/v1/clusters', Host='evil.example'), (403, 'ForbiddenException')
        )

    def test_clock_skew_is_reported(self):
        for minutes, args in (-6, 'Signature expired'), (6, 'Signature not yet current'):
            with mock.patch(
                'botocore.auth.get_current_datetime',
                lambda: datetime.datetime.utcnow() + datetime.timedelta(minutes=minutes),
            ):
                self.assertIn(args, expect_error(self.kafka.list_clusters)[2])

    def test_an_unknown_action_or_service_is_reported(self):
        self.assertEqual(
            expect_error(self.account.client('iam').list_saml_providers)[:2], (400, 'InvalidAction')
        )
        self.assertIn('ListGrants', expect_error(self.account.client('kms').list_grants, KeyId='x')[2])
        self.assertIn('dynamodb', expect_error(self.account.client('dynamodb').list_tables)[2])

    def test_an_operation_accepts_only_its_declared_protocol(self):
        with self.assertRaisesRegex(AssertionError, "uses AWS's query protocol, but the request uses json"):
            self.account.call_raw('CreateUser', 'iam', UserName='mallory')

    def test_unknown_foreign_and_malformed_arns_are_rejected(self):
        for arn, expected in (
            (self.arn + '0', 404),
            (self.arn.replace('000000000000', '123456789012'), 403),
            ('kept', 400),
        ):
            self.assertEqual(expect_error(self.kafka.describe_cluster, ClusterArn=arn)[0], expected)

    def test_another_region_has_no_clusters(self):
        elsewhere = self.account.client('kafka', region='eu-west-1')
        self.assertEqual(elsewhere.list_clusters_v2()['ClusterInfoList'], [])
        self.assertIn('not in eu-west-1', expect_error(elsewhere.delete_cluster, ClusterArn=self.arn)[2])

    def test_invalid_create_requests_change_nothing(self):
        unknown = provisioned()
        unknown['BrokerNodeGroupInfo']['ClientSubnets'] = ['subnet-1', 'subnet-2']
        for name, request, args in (
            ('kept', provisioned(), 'already exists'),
            ('../up', provisioned(), 'must not begin with a hyphen'),
            ('odd', provisioned(5), 'multiple of'),
            ('strict', unknown, "'subnet-1' does not exist"),
        ):
            self.assertIn(args, expect_error(self.kafka.create_cluster, ClusterName=name, **request)[2])
        for text in b'log.dirs=/', b'num.partitions=many', b'\xff\x00':
            self.assertEqual(
                expect_error(self.kafka.create_configuration, Name='bad', ServerProperties=text)[:2],
                (400, 'BadRequestException'),
            )
        self.assertEqual(
            sorted(os.listdir(f'{self.account.folder}/clusters')), ['kept.data', 'kept.riparium']
        )

    def test_invalid_update_requests_change_nothing(self):
        now = {'ClusterArn': self.arn, 'CurrentVersion': self.account.info(self.arn)['CurrentVersion']}
        self.assertIn(
            "isn't current",
            expect_error(
                self.kafka.update_broker_count, **{**now, 'CurrentVersion': 'K1'}, TargetNumberOfBrokerNodes=4
            )[2],
        )
        self.assertIn(
            'multiple', expect_error(self.kafka.update_broker_count, **now, TargetNumberOfBrokerNodes=3)[2]
        )
        self.assertIn('at least 10 GiB', expect_error(self.kafka.update_storage, **now, VolumeSizeGB=11)[2])
        self.assertIn('decreased', expect_error(self.kafka.update_storage, **now, VolumeSizeGB=5)[2])
        self.assertEqual(
            expect_error(
                self.kafka.create_topic,
                ClusterArn=self.arn,
                TopicName='wide',
                PartitionCount=1,
                ReplicationFactor=3,
            )[0],
            400,
        )

    def test_the_endpoint_survives_oversized_and_garbage_requests(self):
        self.assertEqual(
            expect_error(self.kafka.create_configuration, Name='big', ServerProperties=b'#' * 12_000_000)[0],
            413,
        )
        for garbage in (
            os.urandom(5000),
            b'GET /' + b'a' * 100_000,
            b'POST / HTTP/1.1\r\nContent-Length: -1\r\n\r\n',
        ):
            with socket.create_connection(('127.0.0.1', self.port)) as connection:
                connection.sendall(garbage)
        self.account.active(self.arn)

    def test_ten_thousand_half_open_connections_block_no_client(self):
        hard_limit = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (hard_limit, hard_limit))

        connections = []
        for _ in range(min(10_000, hard_limit - 200)):
            connections.append(socket.create_connection(('127.0.0.1', self.port), 30))
            connections[-1].send(b'GET /v1/clu')

        self.assertTrue(self.account.client('kafka').list_clusters()['ClusterInfoList'])
        for connection in connections:
            connection.close()
        self.assertIsNone(self.account.active(self.arn).get('StateInfo'))

    def test_the_endpoint_is_on_loopback_and_its_files_are_private(self):
        self.assertTrue(self.account.endpoint.startswith('http://127.0.0.1:'))
        for name in 'account.json', 'credentials':
            self.assertEqual(stat.S_IMODE(os.stat(f'{self.account.folder}/{name}').st_mode), 0o600)
        for args, message in (
            (('--expose-unencrypted-on', '0.0.0.0'), '--enforce-iam'),
            ((), 'Another Riparium'),
        ):
            done = subprocess.run(
                [CTL, 'aws', 'serve', '--data-dir', self.account.folder, *args],
                capture_output=True,
                text=True,
                timeout=30,
                check=False,
            )
            self.assertIn(message, done.stderr)


class Lifecycle(unittest.TestCase):
    def test_an_update_resumes_after_a_kill_and_loses_nothing(self):
        with Folder() as folder:
            account = Account(folder).start()
            arn = account.create('lasts', Provisioned=provisioned(**aws.PLAIN))
            account.kafka.create_topic(
                ClusterArn=arn, TopicName='orders', PartitionCount=1, ReplicationFactor=2
            )
            brokers, now = (
                account.brokers(arn),
                {'ClusterArn': arn, 'CurrentVersion': account.info(arn)['CurrentVersion']},
            )
            self.assertIsNone(aws.round_trip(brokers, 'orders'))

            account.kafka.update_broker_count(**now, TargetNumberOfBrokerNodes=6)
            self.assertIn('UPDATING', expect_error(account.kafka.update_storage, **now, VolumeSizeGB=20)[2])
            account.kill()

            with Account(folder) as account:
                self.assertEqual(account.active(arn)['Provisioned']['NumberOfBrokerNodes'], 6)
                self.assertEqual(
                    account.kafka.describe_topic(ClusterArn=arn, TopicName='orders')['PartitionCount'], 1
                )
                self.assertIsNone(aws.round_trip(brokers, 'orders'))

            with self.assertRaises(ConnectionRefusedError):
                socket.create_connection(brokers.split(',')[0].split(':'))

    def test_a_copy_of_an_account_has_clusters_of_its_own(self):
        with Folder() as folder:
            with Account(f'{folder}/first') as account:
                arn = account.create('twice', Provisioned=provisioned(**aws.PLAIN))
                account.kafka.create_topic(
                    ClusterArn=arn, TopicName='orders', PartitionCount=1, ReplicationFactor=2
                )

            files = lambda: {
                path: path.stat().st_mtime_ns for path in pathlib.Path(folder, 'first').rglob('*')
            }
            before = files()

            subprocess.run(['cp', '-a', f'{folder}/first', f'{folder}/copy'], check=True)
            with Account(f'{folder}/copy') as account:
                account.active(arn)
                self.assertIsNone(aws.round_trip(account.brokers(arn), 'orders'))
                account.kafka.delete_cluster(ClusterArn=arn)
                until(lambda: not os.listdir(f'{folder}/copy/clusters'), 'it is deleted')

            self.assertEqual(files(), before)

    def test_a_cluster_is_healing_until_a_broker_that_lost_its_volume_is_in_sync_again(self):
        with Folder() as folder, Account(folder) as account:
            arn, data = (
                account.create('heals', Provisioned=provisioned(3, **aws.PLAIN)),
                account.data_dir('heals'),
            )
            ctl_output(data, 'topic', 'create', 'orders')
            self.assertTrue(
                json.loads(ctl_output(data, 'status', '-o', 'json'))['cluster']['automatic_recovery']
            )

            ctl_output(data, 'fault', 'broker', 'lose-volume', 2, '--yes')
            ctl_output(data, 'cluster', 'auto-recovery', 'on', '--delay', '1h')
            until(
                lambda: account.info(arn).get('StateInfo', {}).get('Code') == 'Riparium.ReplacingBroker',
                'the failure is detected',
            )
            self.assertEqual(account.info(arn)['State'], 'HEALING')
            self.assertIn('Broker 2 has failed, and will be replaced', ctl_output(data, 'status'))

            ctl_output(data, 'cluster', 'auto-recovery', 'on', '--delay', '0s')
            account.active(arn)
            self.assertIsNone(aws.round_trip(account.brokers(arn), 'orders'))
            self.assertIn('"step":"recovered","new_volume":true', ctl_output(data, 'cluster', 'events'))
            self.assertIn(
                '"recovery_delay_ms": 0', pathlib.Path(folder, 'clusters/heals.riparium').read_text()
            )

    def test_the_serverless_state_and_bootstrap_address_follow_faults(self):
        with Folder() as folder, Account(folder) as account:
            arn = account.create('less', Serverless=aws.SERVERLESS)
            first = account.brokers(arn, 'SaslIam')

            ctl_output(account.data_dir('less'), 'fault', 'broker', 'kill', 1)
            until(lambda: account.brokers(arn, 'SaslIam') != first, 'another broker is named')
            self.assertEqual(account.info(arn)['State'], 'HEALING')

            ctl_output(account.data_dir('less'), 'fault', 'heal')
            account.active(arn)

            for controller in 101, 102:
                ctl_output(account.data_dir('less'), 'fault', 'controller', 'kill', controller)
            until(
                lambda: account.info(arn).get('StateInfo', {}).get('Code') == 'Riparium.NoController',
                'the state is reported',
            )

    def test_a_stopped_cluster_is_reattached_when_another_process_starts_it(self):
        with Folder() as folder, Account(folder) as account:
            arn = account.create('moves', Provisioned=provisioned(**aws.PLAIN))
            ctl_output(account.data_dir('moves'), 'cluster', 'stop', '--yes')
            until(
                lambda: account.info(arn).get('StateInfo', {}).get('Code') == 'Riparium.Stopped',
                'the state is reported',
            )
            with Server(f'{folder}/clusters/moves.riparium') as elsewhere:
                account.active(arn)
                account.kafka.delete_cluster(ClusterArn=arn)
                self.assertEqual(elsewhere.process.wait(60), 0)
                until(lambda: not os.listdir(f'{folder}/clusters'), 'it is deleted')

    def test_storage_has_a_six_hour_cooldown_and_a_broker_with_partitions_cannot_be_removed(self):
        with Folder() as folder, Account(folder) as account:
            arn = account.create('waits', Provisioned=provisioned(4, **aws.PLAIN))
            now = lambda: {'ClusterArn': arn, 'CurrentVersion': account.active(arn)['CurrentVersion']}
            account.kafka.update_storage(**now(), VolumeSizeGB=20)
            self.assertIn(
                'six hours', expect_error(account.kafka.update_storage, **now(), VolumeSizeGB=30)[2]
            )
            account.kafka.create_topic(
                ClusterArn=arn, TopicName='wide', PartitionCount=1, ReplicationFactor=4
            )
            self.assertIn(
                'Reassign the partitions',
                expect_error(account.kafka.update_broker_count, **now(), TargetNumberOfBrokerNodes=2)[2],
            )

    def test_a_deleted_key_is_not_treated_as_root_and_iam_enforcement_persists(self):
        with Folder() as folder:
            with Account(folder) as account:
                iam = account.client('iam')
                iam.create_user(UserName='gone')
                key = iam.create_access_key(UserName='gone')['AccessKey']
                iam.delete_access_key(UserName='gone', AccessKeyId=key['AccessKeyId'])
                self.assertEqual(
                    expect_error(account.client('sts', aws.keys_of(key)).get_caller_identity)[1],
                    'InvalidClientTokenId',
                )
            for args in ['--enforce-iam'], []:
                with Account(folder, *args) as account:
                    self.assertEqual(
                        expect_error(
                            account.client(
                                'kafka', {'AWS_ACCESS_KEY_ID': 'a', 'AWS_SECRET_ACCESS_KEY': 'b'}
                            ).list_clusters
                        )[0],
                        403,
                    )

    def test_a_cluster_folder_holds_no_secret_of_the_account_however_large_iam_is(self):
        with Folder() as folder:
            with Account(folder) as account:
                arn = account.create('lean', Serverless=aws.SERVERLESS)

                iam = account.client('iam')
                iam.create_user(UserName='alice')
                secret = iam.create_access_key(UserName='alice')['AccessKey']['SecretAccessKey']
                for number in range(60):
                    iam.put_user_policy(
                        UserName='alice',
                        PolicyName=f'p{number}',
                        PolicyDocument=aws.policy(('Allow', '*', 'arn:' + 'x' * 19_000)),
                    )

            data, store = (
                pathlib.Path(account.data_dir('lean')),
                json.loads(pathlib.Path(folder, 'account.json').read_text()),
            )
            secrets = [
                secret,
                store['iam']['sessionKey'],
                account.root['AWS_SECRET_ACCESS_KEY'],
                pathlib.Path(folder, 'security/ca.key').read_text(),
            ]
            leaks = lambda: [
                path.name
                for path in data.rglob('*')
                if path.is_file() and any(item.encode() in path.read_bytes() for item in secrets)
            ]
            self.assertEqual(leaks(), [])

            with Server('--data-dir', data) as alone:
                self.assertNotIn('IAM logins are refused', alone.stderr())

            with Account(folder) as account:
                account.active(arn)
                with RawConnection(account.brokers(arn, 'SaslIam'), account.ca_file) as connection:
                    self.assertTrue(connection.responds())
            self.assertEqual(leaks(), [])

    def test_a_certificate_of_one_cluster_does_not_open_another(self):
        with Folder() as folder, Account(folder) as account:
            ca_arn = account.client('acm-pca').create_certificate_authority(
                CertificateAuthorityType='ROOT',
                CertificateAuthorityConfiguration={
                    'KeyAlgorithm': 'RSA_2048',
                    'SigningAlgorithm': 'SHA256WITHRSA',
                    'Subject': {},
                },
            )['CertificateAuthorityArn']
            mutual = provisioned(
                ClientAuthentication={'Tls': {'Enabled': True, 'CertificateAuthorityArnList': [ca_arn]}}
            )
            brokers = {
                name: account.brokers(account.create(name, Provisioned=mutual), 'Tls')
                for name in ('east', 'west')
            }
            east = pathlib.Path(account.data_dir('east'), 'security')

            def is_accepted(name):
                context = ssl.create_default_context(cafile=account.ca_file)
                context.load_cert_chain(east / 'broker-1.pem', east / 'broker-1.key')
                with RawConnection(brokers[name]) as connection:
                    connection.input.close()
                    connection.socket = context.wrap_socket(connection.socket, server_hostname='localhost')
                    connection.input = connection.socket.makefile('rb')
                    return connection.responds()

            self.assertEqual([is_accepted('east'), is_accepted('west')], [True, False])

    def test_an_enforced_instance_type_throttles_a_fast_producer(self):
        with Folder() as folder, Account(folder, '--enforce-throughput') as account:
            arn = account.create('held', Provisioned=provisioned(3, **aws.PLAIN))
            account.kafka.create_topic(
                ClusterArn=arn, TopicName='much', PartitionCount=1, ReplicationFactor=1
            )
            waits = []
            producer = confluent_kafka.Producer(
                {
                    'bootstrap.servers': account.brokers(arn),
                    'throttle_cb': lambda item: waits.append(item.throttle_time),
                }
            )

            def write():
                for _ in range(20):
                    producer.produce('much', bytes(900_000))
                producer.flush(60)
                return any(waits)

            self.assertTrue(any(write() for _ in range(60)))

    def test_with_aws_delays_a_cluster_stays_creating_until_they_are_turned_off(self):
        with Folder() as folder, Account(folder, '--realistic-delays') as account:
            arn = account.kafka.create_cluster(ClusterName='slow', **provisioned(**aws.PLAIN))['ClusterArn']
            until(
                lambda: (
                    subprocess.run(
                        [CTL, '--data-dir', account.data_dir('slow'), 'status'],
                        capture_output=True,
                        check=False,
                    ).returncode
                    == 0
                ),
                'its brokers run',
            )
            self.assertIn('CREATING', expect_error(account.kafka.get_bootstrap_brokers, ClusterArn=arn)[2])
            account.call_raw('PutSettings', slow=False)
            account.active(arn)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
