"""`run --aws`, `serve --aws` and the iam section of cluster files, with real IAM clients."""

import concurrent.futures
import configparser
import os
import pathlib
import shutil
import sys
import unittest
from unittest import mock

from harness import aws
import boto3
from harness import registries
from aws_msk_iam_sasl_signer import MSKAuthTokenProvider
from botocore.exceptions import ClientError
from harness.raw_client import first_connection
from harness.root import needs_root
from harness.server import CTL, Folder, Server, ripariumctl, run_cli
from harness.test_libraries import REAL_AWS, SUITES
from harness.waiting import until

ONLY_ORDERS, ONLY_PAYMENTS = (
    ['written', 'TOPIC_AUTHORIZATION_FAILED'],
    ['TOPIC_AUTHORIZATION_FAILED', 'written'],
)
SDK_APPLICATION = """
import boto3, os, socket, ssl
print(boto3.client('sts').get_caller_identity()['Arn'])
host, port = boto3.client('kafka').get_bootstrap_brokers(ClusterArn=os.environ['MSK_CLUSTER_ARN'])['BootstrapBrokerStringSaslIam'].split(':')
context = ssl.create_default_context()
context.wrap_socket(socket.create_connection((host, port)), server_hostname=host)
print(context.cert_store_stats()['x509'])
"""


def profiles(server):
    parser = configparser.ConfigParser()
    parser.read(server.ready['aws']['credentials_file'])
    return {name: dict(parser[name]) for name in parser.sections()}


def client(server, service, keys):
    return boto3.client(
        service,
        endpoint_url=server.ready['aws']['endpoint'],
        region_name=server.ready['aws']['region'],
        **keys,
    )


class ClusterAccount(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(Folder()))
        self.file = pathlib.Path(shutil.copy(SUITES / 'shop.yaml', self.folder))
        shutil.copy(SUITES / 'checkout-policy.json', self.folder)

    def edit(self, old, new):
        self.file.write_text(self.file.read_text().replace(old, new))

    def test_an_unchanged_application_is_allowed_on_its_topic_and_denied_on_another(self):
        node, environment = registries.node()
        for identity, expected in ('checkout', ONLY_ORDERS), ('billing', ONLY_PAYMENTS):
            output = ripariumctl(
                'run',
                '--file',
                self.file,
                '--aws-identity',
                identity,
                '--',
                node,
                SUITES / 'application.js',
                env={**environment, **REAL_AWS},
            )
            self.assertEqual(output.split(), expected)

    def test_aws_call_speaks_each_protocol_to_the_account_of_the_run(self):
        done = run_cli(
            'run',
            '--preset',
            'single',
            '--aws',
            '--',
            'sh',
            '-c',
            """
            call() { "$0" aws call "$@" 2>&1; echo "exit $?"; }
            call kafka GetBootstrapBrokers clusterArn=$MSK_CLUSTER_ARN
            call kafka ListClustersV2 clusterNameFilter=other
            printf alice | call iam CreateUser UserName=file://-
            call secretsmanager CreateSecret '{"Name": "token"}' SecretString=a=b
            call secretsmanager GetSecretValue SecretId=token
            call iam GetUser UserName=bob
            call kafka list-clusters
            call iam GetUser bob""",
            CTL,
        )
        self.assertRegex(
            done.stdout,
            '(?s)'
            + '.*'.join(
                [
                    ':9098',
                    r'"clusterInfoList":\[\]',
                    'user/alice</Arn>',
                    '"SecretString":"a=b"',
                    'exit 0',
                    'NoSuchEntity',
                    'exit 1',
                    'has no operation',
                    'exit 1',
                    'neither NAME=VALUE',
                    'exit 2',
                ]
            ),
        )

    def test_the_sdk_finds_the_cluster_and_public_authorities_stay_trusted(self):
        system = pathlib.Path('/etc/ssl/certs/ca-certificates.crt')
        environment = {
            **registries.python_environment(registries.toolchain('aws')),
            **REAL_AWS,
            'JAVA_TOOL_OPTIONS': '-Xmx99m',
        }
        environment.pop('SSL_CERT_FILE', None)

        (
            self.folder / 'Trust.java'
        ).write_text("""class Trust { public static void main(String[] address) throws Exception {
            javax.net.ssl.SSLSocketFactory.getDefault().createSocket(address[0].split(":")[0], 9098).getOutputStream().write(0); }}""")
        done = run_cli(
            'run',
            '--preset',
            'single',
            '--aws',
            '--',
            'sh',
            '-c',
            '"$@" && java -XX:TieredStopAtLevel=1 Trust.java $KAFKA_BOOTSTRAP_SERVERS_IAM',
            'sh',
            sys.executable,
            '-c',
            SDK_APPLICATION,
            env=environment,
            cwd=self.folder,
        )

        caller, authorities = done.stdout.split()
        self.assertEqual(caller, 'arn:aws:iam::000000000000:root')
        self.assertGreater(int(authorities), system.read_text().count('BEGIN') // 2)
        self.assertIn('-Xmx99m', done.stderr)

    def test_a_restart_follows_the_file_and_keeps_keys_and_other_identities(self):
        with Server(self.file) as server:
            before = profiles(server)
            client(server, 'iam', before['root']).create_user(UserName='manual')
            client(server, 'sts', before['billing']).assume_role(
                RoleArn='arn:aws:iam::000000000000:role/checkout', RoleSessionName='test'
            )
            client(server, 'kafka', before['billing']).list_clusters_v2()

            with self.assertRaisesRegex(ClientError, 'InvalidClientTokenId'):
                client(
                    server, 'sts', {'aws_access_key_id': 'made', 'aws_secret_access_key': 'up'}
                ).get_caller_identity()
            self.assertIn(
                'apply does not change IAM',
                run_cli('apply', '--file', self.file, '--data-dir', self.file).stderr,
            )

        self.edit('name: checkout', 'name: cart')
        self.edit('- arn:aws:iam::aws:policy/AmazonMSKReadOnlyAccess', '')
        self.edit('shop-prod', 'shop-test')

        for arguments in [self.file], ['--aws', '--data-dir', self.folder / 'moved.data']:
            with Server(*arguments) as server:
                self.assertEqual(profiles(server)['billing'], before['billing'])
                iam = client(server, 'iam', before['root'])
                self.assertEqual(
                    [user['UserName'] for user in iam.list_users()['Users']], ['billing', 'manual']
                )
                self.assertEqual([role['RoleName'] for role in iam.list_roles()['Roles']], ['cart'])

                (cluster,) = client(server, 'kafka', before['root']).list_clusters_v2()['ClusterInfoList']
                self.assertEqual((cluster['ClusterName'], cluster['State']), ('shop-test', 'ACTIVE'))
                with self.assertRaisesRegex(ClientError, 'not authorized'):
                    client(server, 'kafka', before['billing']).list_clusters_v2()

            os.rename(server.ready['data_dir'], self.folder / 'moved.data')

    def test_an_iam_client_waits_until_a_starting_cluster_has_its_account(self):
        roles = ', '.join(
            f'{{name: role{number}, policies: []}}' for number in range(900)
        )  # They slow the account's start.
        self.file.write_text(f'name: shop\npreset: single\niam: {{roles: [{roles}]}}\n')
        with (
            Server(self.file) as server,
            mock.patch.dict(
                os.environ, {key.upper(): value for key, value in profiles(server)['root'].items()}
            ),
        ):
            token = MSKAuthTokenProvider.generate_auth_token(aws.REGION)[0]

        def first_login():
            with first_connection(server.ready['listeners']['iam'], server.ready['ca']) as connection:
                return connection.log_in(b'OAUTHBEARER', f'n,,\1auth=Bearer {token}\1\1'.encode())

        with concurrent.futures.ThreadPoolExecutor() as pool:
            result = pool.submit(first_login)
            with Server(self.file):
                self.assertTrue(result.result())

    def test_a_start_without_the_account_refuses_the_section(self):
        """`aws serve` starts its clusters from their documents, as the window does."""

        def account():
            server = Server('serve', '--data-dir', self.folder / 'account', '--port', '0')
            server.arguments[1] = server.command = 'aws'
            return server

        def kafka(server):
            return boto3.client(
                'kafka',
                'us-east-1',
                endpoint_url=server.ready['endpoint'],
                aws_access_key_id='a',
                aws_secret_access_key='b',
            )

        with account() as server:
            arn = kafka(server).create_cluster(
                ClusterName='shop',
                KafkaVersion='3.9.x',
                NumberOfBrokerNodes=2,
                BrokerNodeGroupInfo={'InstanceType': 'kafka.m5.large', 'ClientSubnets': aws.SUBNETS[:2]},
            )['ClusterArn']
            until(
                lambda: kafka(server).describe_cluster(ClusterArn=arn)['ClusterInfo']['State'] == 'ACTIVE',
                'the cluster is ACTIVE',
            )
        (document,) = (self.folder / 'account/clusters').glob('*.riparium')
        document.write_text(document.read_text().replace('{', '{"iam": {},', 1))
        with account() as server:
            self.assertIn(
                "needs the cluster's own AWS account",
                kafka(server).describe_cluster(ClusterArn=arn)['ClusterInfo']['StateInfo']['Message'],
            )

    @needs_root
    def test_as_root_in_a_container_the_token_is_the_root_key(self):
        arguments = '--container', '--preset', 'single', '--aws', '--data-dir', self.folder / 'data'
        self.assertIn('needs RIPARIUM_TOKEN', ripariumctl('serve', *arguments, code=1))

        def clusters(server, secret):
            kafka = client(
                server, 'kafka', {'aws_access_key_id': 'riparium', 'aws_secret_access_key': secret}
            )
            kafka.meta.events.register(
                'before-sign', lambda request, **_: request.headers.add_header('Host', 'kafka:4590')
            )
            return kafka.list_clusters_v2()['ClusterInfoList']

        for token, other in ('a' * 16, 'b' * 16), ('b' * 16, 'a' * 16):
            with Server(*arguments, environment={**os.environ, 'RIPARIUM_TOKEN': token}) as server:
                self.assertEqual([cluster['State'] for cluster in clusters(server, token)], ['ACTIVE'])
                with self.assertRaisesRegex(ClientError, 'InvalidSignature'):
                    clusters(server, other)

    def test_an_error_names_its_line(self):
        original = self.file.read_text()
        for old, new, error in (
            ('  roles:', '  role:', ':8: iam.role: unknown key'),
            ('cluster/shop-prod', 'cluster/*', ':7: iam.cluster_arn: this is not the ARN'),
            ('  cluster_arn', '  #', r':10: iam.roles\[0\].policies\[0\]: .*Set iam.cluster_arn'),
            ('checkout-policy', 'missing', ':10: .*missing.json is missing'),
            ('checkout-policy.json', '/etc/passwd', ":10: .*must be in the cluster file's folder"),
            ('name: billing', 'name: checkout', ':9: .*another user or role'),
            ('name: billing', 'name: root', ':12: .*already has a profile'),
            ('ReadOnlyAccess', 'Unknown', ':14: .*does not include this managed policy'),
            ('Effect: Allow', 'Effect: Maybe', ':15: .*Effect'),
        ):
            with self.subTest(new):
                self.file.write_text(original.replace(old, new))
                self.assertRegex(ripariumctl('cluster', 'validate', self.file, code=1), 'shop.yaml' + error)

    def test_an_undeclared_identity_is_refused(self):
        self.assertIn(
            'no user or role is named nobody',
            ripariumctl('run', '--file', self.file, '--aws-identity', 'nobody', '--', 'true', code=2),
        )


if __name__ == '__main__':
    unittest.main(warnings='ignore')
