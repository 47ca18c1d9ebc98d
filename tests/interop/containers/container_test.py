"""`serve --container`, `attach` and advertised addresses. A second network namespace stands for the
container.
"""

import contextlib
import json
import os
import pathlib
import re
import shlex
import socket
import ssl
import subprocess
import threading
import unittest
import urllib.request

import yaml

from harness import aws
from harness.container_case import CONTAINER, HOST, TOKEN, ContainerCase, main
from harness.raw_client import first_address
from harness.server import CTL, Folder, Server, as_helper, ripariumctl, run_cli
from harness.waiting import until

PLAIN_MODULE = 'org.apache.kafka.common.security.plain.PlainLoginModule required'


def advertised(bootstrap, *options):
    listing = subprocess.check_output(
        ['kcat', '-b', bootstrap, '-LJ', '-m', '30', *options], stderr=subprocess.DEVNULL
    )
    return sorted(broker['name'] for broker in json.loads(listing)['brokers'])


class Attachment(Server):
    command = 'cluster attach'


class Container(ContainerCase):
    def test_the_variables_of_apache_kafka_configure_one_broker(self):
        variables = {
            'CLUSTER_ID': 'MkU3OEVBNTcwNTJENDM2Qg',
            'KAFKA_NODE_ID': '7',
            'KAFKA_PROCESS_ROLES': 'broker,controller',
            'KAFKA_LISTENERS': 'HOST://0.0.0.0:9092,INSIDE://:9093,CONTROLLER://:9094',
            'KAFKA_HEAP_OPTS': '-Xmx1g',
            'KAFKA_ADVERTISED_LISTENERS': f'HOST://{CONTAINER}:9092,INSIDE://localhost:29093',
            'KAFKA_NUM_IO_THREADS': '2',
            'KAFKA_LISTENER_SECURITY_PROTOCOL_MAP': 'HOST:PLAINTEXT,INSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT',
        }

        with self.container(**variables, KAFKA_NUM_PARTITIONS='4') as server:
            self.assertEqual(server.ready['cluster_id'], variables['CLUSTER_ID'])
            self.assertEqual(server.read_line(), b'[KafkaServer id=7] started (kafka.server.KafkaServer)')
            self.assertEqual(advertised(f'{CONTAINER}:9093'), ['localhost:29093'])
            self.assertIsNone(aws.round_trip(f'{CONTAINER}:9092', 'first'))

            self.assertEqual(server.stderr().count('no effect'), 1)
            self.assertIn('KAFKA_HEAP_OPTS, KAFKA_NUM_IO_THREADS.', server.stderr())

            self.assertIn(
                '+{broker_id}', ripariumctl('broker', 'create', 'a', '-d', server.ready['data_dir'], code=1)
            )
            self.assertRaises(ConnectionRefusedError, socket.create_connection, (CONTAINER, 9099))

        with self.container(**variables) as server:
            self.assertIsNone(aws.round_trip(f'{CONTAINER}:9092', 'second'))
            self.assertRegex(server.ctl('topic', 'list'), r'(?s)first +4 .*second +1 ')

        self.assertIn('holds the cluster MkU3', self.failure(CLUSTER_ID='5L6g3nShT-eMCtK--X86sw'))

    def test_users_follow_the_jaas_configuration_and_an_authorizer_denies_by_default(self):
        variables = {
            'KAFKA_ADVERTISED_LISTENERS': f'SASL_PLAINTEXT://{CONTAINER}:9092',
            'KAFKA_SASL_ENABLED_MECHANISMS': 'PLAIN',
            'KAFKA_AUTHORIZER_CLASS_NAME': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
            'KAFKA_SUPER_USERS': 'User:ann',
        }

        def outcome(user, password):
            return aws.round_trip(
                f'{CONTAINER}:9092',
                'orders',
                **{
                    'security.protocol': 'SASL_PLAINTEXT',
                    'sasl.mechanism': 'PLAIN',
                    'sasl.username': user,
                    'sasl.password': password,
                },
            )

        with self.container(
            **variables,
            KAFKA_LISTENER_NAME_SASL__PLAINTEXT_PLAIN_SASL_JAAS_CONFIG=(
                f'{PLAIN_MODULE} user_ann="a" user_bob="b";'
            ),
        ):
            self.assertEqual([outcome('ann', 'a'), outcome('bob', 'b')], [None, 'TOPIC_AUTHORIZATION_FAILED'])
        (self.volume / 'jaas').write_text(
            f'KafkaServer {{\n  {PLAIN_MODULE}\n  // user_bob="b";\n  user_ann="new;}}";\n}};\n'
        )
        with self.container(
            **variables, KAFKA_OPTS=f'-Djava.security.auth.login.config={self.volume}/jaas -Dother=1'
        ):
            self.assertEqual(
                [outcome('ann', 'new;}'), outcome('ann', 'a'), outcome('bob', 'b')],
                [None, '_AUTHENTICATION', '_AUTHENTICATION'],
            )

    def test_a_restart_applies_a_new_password_and_names_undeclared_users_and_acls(self):
        file, listener = (
            self.volume / 'shop.yaml',
            {'KAFKA_ADVERTISED_LISTENERS': f'SASL_PLAINTEXT://{CONTAINER}:9092'},
        )
        kept = (
            'name: shop\npreset: single\ntopics: [{name: orders}]\nusers:\n- {name: ann, password_env: '
            'SHOP_PASSWORD}\n'
        )

        def outcome(password):
            return aws.round_trip(
                f'{CONTAINER}:9092',
                'orders',
                **{
                    'security.protocol': 'SASL_PLAINTEXT',
                    'sasl.mechanism': 'SCRAM-SHA-512',
                    'sasl.username': 'ann',
                    'sasl.password': password,
                },
            )

        file.write_text(
            kept + '- {name: bob, password_env: SHOP_PASSWORD}\nacls:\n- {principal: "User:bob", topic: pay, '
            'operations: [read]}\n'
        )
        with self.container(file, **listener, SHOP_PASSWORD='old'):
            file.write_text(kept + 'acls: []\n')
        with self.container(file, **listener, SHOP_PASSWORD='new') as server:
            self.assertEqual([outcome('new'), outcome('old')], [None, '_AUTHENTICATION'])
            self.assertRegex(
                server.stderr(),
                '(?s)user "bob" is still in effect.*acl "ALLOW User:bob READ on TOPIC pay" is still in '
                'effect',
            )
            for command in re.findall('run: ripariumctl (.*)', server.stderr()):
                ripariumctl(*shlex.split(command), '--yes', env=server.environment)
        with self.container(file, **listener) as server:
            self.assertIsNone(outcome('new'))
            self.assertNotIn('still in effect', server.stderr())

    def test_produce_reaches_the_new_leader_after_an_az_is_cut(self):
        with self.container('--preset', 'ha') as server:
            server.ctl('topic', 'create', 'orders:3')
            server.ctl('fault', 'az', 'cut', 'a')
            run_cli(
                'produce',
                'orders',
                '-b',
                ','.join(f'{CONTAINER}:2020{broker}' for broker in (2, 1, 3)),
                stdin='1\n2\n3\n',
            )

    def test_variables_do_not_drop_the_settings_of_a_cluster_file(self):
        file = self.volume / 'shop.yaml'
        file.write_text(
            'name: shop\npreset: single\nlisteners: {tls: true, client_certificates: required}\n'
            'broker_config: {num.partitions: 5}\n'
        )
        with self.container(
            file, KAFKA_ADVERTISED_LISTENERS=f'SSL://{CONTAINER}:9094', KAFKA_NUM_PARTITIONS='2'
        ) as server:
            self.assertEqual(list(server.ready['public_listeners']), ['mtls'])
        with self.container(file) as server:
            self.assertRegex(server.ctl('dump'), r'num.partitions: "?5')
        self.assertIn(
            'Use either', self.failure(file, '--listeners', 'tls', KAFKA_SSL_CLIENT_AUTH='required')
        )

    def test_the_registry_is_not_open_where_the_brokers_require_a_login(self):
        with self.container(
            '--schema-registry',
            KAFKA_LISTENERS=f'PLAINTEXT://127.0.0.1:9091,SASL_PLAINTEXT://{CONTAINER}:9092',
        ):
            self.assertRaises(ConnectionRefusedError, socket.create_connection, (CONTAINER, 8081))

    def test_a_configuration_that_cannot_work_names_its_variable_and_the_fix(self):
        for name, value, fix in (
            ('KAFKA_PROCESS_ROLES', 'controller', 'Remove this service'),
            ('KAFKA_ADVERTISED_LISTENERS', 'PLAINTEXT://0.0.0.0:9092', 'advertise localhost'),
            ('KAFKA_ADVERTISED_LISTENERS', 'PLAINTEXT://${HOST}:9092', 'NAME://HOST:PORT'),
            ('KAFKA_ADVERTISED_LISTENERS', 'PLAINTEXT://a:99999', 'NAME://HOST:PORT'),
            ('KAFKA_LISTENERS', f'PLAINTEXT://{HOST}:9092', 'Listen on PLAINTEXT://0.0.0.0:9092'),
            ('KAFKA_NUM_PARTITIONS', 'many', 'num.partitions'),
            ('KAFKA_SASL_ENABLED_MECHANISMS', 'GSSAPI', 'no Kerberos'),
            ('RIPARIUM_TOKEN', 'short', 'openssl rand'),
        ):
            self.assertRegex(self.failure(**{name: value}), f'^ripariumctl: {name}.*{fix}.*\n$')
        self.assertIn('PROTOCOL_MAP: Map the listener OTHER', self.failure(KAFKA_LISTENERS='OTHER://:9092'))
        self.assertIn(
            'its own port',
            self.failure(KAFKA_LISTENERS=f'PLAINTEXT://{CONTAINER}:9092,SASL_PLAINTEXT://:9092'),
        )
        self.assertIn(
            'reads no key store',
            self.failure(KAFKA_LISTENERS='SSL://:9092', KAFKA_SSL_KEYSTORE_FILENAME='broker.jks'),
        )

        with self.container():
            self.assertRegex(
                self.failure(KAFKA_LOG_DIRS=f'{self.volume}/second'),
                'ripariumctl: Cannot listen on 127.0.0.1:9092 .* choose another port',
            )

    def test_bitnamis_users_log_in_on_a_volume_that_kafka_has_used(self):
        (self.volume / 'meta.properties').write_text('node.id=0')
        with self.container(
            KAFKA_CFG_NODE_ID='0',
            KAFKA_CFG_LISTENERS=f'SASL_PLAINTEXT://{CONTAINER}:9092,CONTROLLER://:9093',
            KAFKA_CLIENT_USERS='ann',
            KAFKA_CLIENT_PASSWORDS='secret',
        ) as server:
            for mechanism in 'PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512':
                login = (
                    f'-Xsasl.mechanism={mechanism}',
                    '-Xsecurity.protocol=SASL_PLAINTEXT',
                    '-Xsasl.username=ann',
                    '-Xsasl.password=secret',
                )
                self.assertEqual(advertised(f'{CONTAINER}:9092', *login), [f'{CONTAINER}:9092'])

            with socket.create_connection((CONTAINER, 9093), 30) as probe:
                self.assertEqual(probe.recv(1), b'')
            self.assertIn('are not served', server.stderr())
        self.assertEqual((self.volume / 'meta.properties').read_text(), 'node.id=0')

    def test_one_of_several_brokers_stops_and_prints_a_service_that_starts(self):
        error = self.failure(
            KAFKA_CONTROLLER_QUORUM_VOTERS='1@kafka1:9093,2@kafka2:9093',
            KAFKA_CREATE_TOPICS='orders:4:1',
            KAFKA_ADVERTISED_LISTENERS='PLAINTEXT://kafka1:9092,PLAINTEXT_HOST://localhost:19092',
        )

        service = yaml.safe_load(error[error.index('services:') :])['services']['kafka1']
        self.assertEqual(service['networks']['default']['aliases'], ['kafka1', 'kafka2'])
        self.assertEqual(service['ports'][0], '127.0.0.1:19092:19092')
        with self.container(**service['environment']) as server:
            self.assertEqual(
                advertised(f'{CONTAINER}:19092'), ['localhost:10201', 'localhost:10202', 'localhost:19092']
            )
            self.assertIn('kafka1:9092', advertised(f'{CONTAINER}:9092'))
            self.assertRegex(server.ctl('topic', 'list'), 'orders +4 ')

    def test_three_azs_are_published_and_the_token_gives_the_owners_rights(self):
        options = '--preset', 'ha', '--listeners', 'plaintext,scram,iam', '--schema-registry', '--aws'
        with self.container(*options, RIPARIUM_TOKEN=TOKEN) as server:
            self.assertEqual(
                advertised(f'{CONTAINER}:10201'), [f'localhost:1020{broker}' for broker in (1, 2, 3)]
            )

            request = urllib.request.Request(
                f'http://{CONTAINER}:8081/subjects', headers={'Host': 'kafka:8081'}
            )
            self.assertEqual(
                json.load(urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request)), []
            )
            self.assertIn('Authentication can be bypassed through plaintext', server.stderr())

            for host, first in ('localhost:4590', 'localhost:10801'), ('kafka:4590', f'{CONTAINER}:20801'):
                kafka = aws.boto3.client(
                    'kafka',
                    aws.REGION,
                    endpoint_url=f'http://{CONTAINER}:4590',
                    aws_access_key_id='riparium',
                    aws_secret_access_key=TOKEN,
                )
                kafka.meta.events.register(
                    'before-sign', lambda request, host=host, **_: request.headers.add_header('Host', host)
                )
                self.assertIn(
                    first,
                    kafka.get_bootstrap_brokers(ClusterArn=server.ready['aws']['cluster_arn'])[
                        'BootstrapBrokerStringSaslIam'
                    ],
                )

            self.assertIn(
                'rejected the token',
                ripariumctl(
                    'cluster', 'attach', CONTAINER, env={**os.environ, 'RIPARIUM_TOKEN': TOKEN + '!'}, code=1
                ),
            )
            environment = {**os.environ, 'RIPARIUM_TOKEN': TOKEN}

            for _ in range(200):  # Idle strangers keep nobody out.
                self.enterContext(socket.create_connection((CONTAINER, 9099)))
            run_cli(
                'cluster',
                'attach',
                CONTAINER,
                '--',
                'sh',
                '-c',
                f'"{CTL}" topic create orders:1 && exit 7',
                env=environment,
                code=7,
            )

            attached = self.enterContext(Attachment(CONTAINER, environment=environment))
            folder = pathlib.Path(attached.ready['data_dir']).resolve()

            settings = ripariumctl(
                'cluster', 'attach', CONTAINER, '--', CTL, 'client', 'config', env=environment
            )
            self.assertRegex(settings, '(?s)servers=localhost:10201,.*//localhost:8081')

            run_cli('user', 'create', 'ann', '--password-stdin', stdin='secret\n')
            login = {
                'security.protocol': 'SASL_SSL',
                'sasl.mechanism': 'SCRAM-SHA-512',
                'sasl.username': 'ann',
                'sasl.password': 'secret',
                'ssl.ca.location': str(folder / 'security/trusted.pem'),
                'ssl.endpoint.identification.algorithm': 'https',
            }
            self.assertIsNone(aws.round_trip(f'{CONTAINER}:20601', 'orders', **login))

            run_cli('produce', 'orders', stdin='x' * 500_000)
            run_cli('fault', 'broker', 'kill', '2')
            self.assertRaises(ConnectionRefusedError, socket.create_connection, (CONTAINER, 20202))

            self.assertFalse((folder / 'security/ca.key').exists())
            self.assertIn('docker exec', ripariumctl('certificate', 'list', code=1))
            self.assertEqual(
                json.loads(ripariumctl('status', '-o', 'json'))['cluster']['data_dir'], str(folder)
            )
            internal = json.loads(ripariumctl('status', '-o', 'json'))['cluster']['bootstrap']
            with as_helper('function'), socket.create_connection(first_address(internal), 30) as helper:
                self.assertEqual(helper.recv(1), b'')

        with self.container(*options, RIPARIUM_TOKEN=TOKEN):
            self.assertIn('x' * 500_000, ripariumctl('consume', 'orders'))
            self.assertIn('its own ports', run_cli('broker', 'create', 'd', '--new-az').stderr)
            self.assertIn('localhost:10204', ripariumctl('status'))

            self.assertEqual((attached.stop(), folder.exists()), (0, False))
            Attachment(CONTAINER, environment=environment).start().kill()
            self.assertNotIn(str(folder), ripariumctl('cluster', 'list'))

    def test_attach_refuses_another_version(self):
        version = ripariumctl('--version').split()[1]
        other, program = 'x' + version[1:], self.volume / 'ripariumctl'
        program.write_bytes(
            pathlib.Path(CTL).read_bytes().replace(f'{version}\0'.encode(), f'{other}\0'.encode())
        )
        program.chmod(0o700)
        libraries = pathlib.Path(CTL).parents[1] / 'lib/ripariumctl'
        with self.container(RIPARIUM_TOKEN=TOKEN):
            done = subprocess.run(
                [program, 'cluster', 'attach', CONTAINER, '--', 'true'],
                env={**os.environ, 'RIPARIUM_TOKEN': TOKEN, 'LD_LIBRARY_PATH': str(libraries)},
                capture_output=True,
                text=True,
                timeout=60,
                check=False,
            )
        self.assertRegex(done.stderr, f'runs Riparium {version} .* this is {other} .*Use the same version')
        self.assertEqual(done.returncode, 1)

    def test_a_server_that_has_a_certificate_instead_of_the_token_gets_no_request(self):
        with self.container(KAFKA_LISTENERS='SSL://:9092') as server:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(
                *(f'{server.ready["data_dir"]}/security/broker-1.{suffix}' for suffix in ('pem', 'key'))
            )
        listener, received = self.enterContext(socket.create_server(('127.0.0.1', 9099))), []

        def impersonate():
            with (
                contextlib.suppress(OSError),
                context.wrap_socket(listener.accept()[0], server_side=True) as client,
            ):
                received.extend(client.recv(100))

        impostor = threading.Thread(target=impersonate, daemon=True)
        impostor.start()
        run_cli('cluster', 'attach', '127.0.0.1', env={**os.environ, 'RIPARIUM_TOKEN': TOKEN}, code=1)
        impostor.join()
        self.assertEqual(received, [])


class CustomAdvertisedListeners(unittest.TestCase):
    KEY, VALUE = (
        'custom.advertised.listeners',
        'CLIENT://127.0.0.9:9000+{broker_id},CLIENT_SECURE://b-{broker_id}.test:9100+{broker_id}',
    )

    def test_a_cluster_file_needs_an_approval_and_certificates_cover_the_names(self):
        file = pathlib.Path(self.enterContext(Folder())) / 'shop.yaml'
        file.write_text(
            f'name: shop\npreset: ha\nlisteners: {{plaintext: true, tls: true}}\nbroker_config: '
            f'{{{self.KEY}: "{self.VALUE}"}}\n'
        )

        self.assertIn('is not approved', ripariumctl('serve', file, code=1))
        self.assertIn('is not approved', ripariumctl('run', '--file', file, code=2))

        run_cli('approval', 'grant', file, '--yes')
        with Server(str(file)) as server:
            server.ctl('broker', 'create', 'a')
            until(
                lambda: advertised(server.bootstrap) == [f'127.0.0.9:900{broker}' for broker in (1, 2, 3, 4)],
                'the new broker',
            )

            trust = ssl.create_default_context(cafile=server.ready['ca'])
            trust.wrap_socket(
                socket.create_connection((server.address(1)[0], 9094)), server_hostname='b-2.test'
            ).close()

            server.ctl('topic', 'create', 'orders')  # The nodes and the owner do not use those addresses.
            server.ctl('produce', 'orders', stdin='one\n')
            self.assertEqual(server.ctl('consume', 'orders', '-g', 'billing', '-n', '1'), 'one\n')

    def test_an_msk_configuration_sets_and_changes_them(self):
        with Folder() as folder, aws.Account(folder) as account:

            def configuration(name, value):
                return {
                    'Arn': account.kafka.create_configuration(
                        Name=name, ServerProperties=f'{self.KEY}={value}'
                    )['Arn'],
                    'Revision': 1,
                }

            for value in 'CLIENT://a:9000', 'REPLICATION://a:9000+{broker_id}', 'CLIENT://:9000+{broker_id}':
                self.assertRaisesRegex(Exception, f'Invalid {self.KEY}', configuration, 'wrong', value)

            arn = account.create(
                'named',
                Provisioned=aws.provisioned(
                    **aws.PLAIN, ConfigurationInfo=configuration('first', self.VALUE)
                ),
            )
            self.assertEqual(advertised(account.brokers(arn))[0], '127.0.0.9:9001')

            account.kafka.update_cluster_configuration(
                ClusterArn=arn,
                CurrentVersion=account.active(arn)['CurrentVersion'],
                ConfigurationInfo=configuration('second', 'CLIENT://127.0.0.8:9200+{broker_id}'),
            )
            account.active(arn)
            self.assertEqual(advertised(account.brokers(arn))[0], '127.0.0.8:9201')
            until(lambda: 'send their records to 127.0.0.8:9201' in account.stderr(), 'the warning')


if __name__ == '__main__':
    main()
