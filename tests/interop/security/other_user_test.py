"""Another operating-system user is not trusted as a client or as a server. Needs root, to run a process as
that user.
"""

import os
import pathlib
import struct
import subprocess
import sys
import tempfile
import unittest
from unittest import mock

from harness import aws
from aws_msk_iam_sasl_signer import MSKAuthTokenProvider
from harness.control import ctl
from harness.impostors import MADE_UP_KEYS, OTHER_UID, RELAY
from harness.msk_connect import location
from harness.raw_client import RawConnection, encode_string, first_address
from harness.server import Folder, Server, as_helper, temporary_state_dir
from harness.waiting import until

CHANGES = frozenset({'create', 'produce', 'delete records', 'add partitions', 'alter configs', 'delete'})
EVERYTHING = CHANGES | {'fetch', 'fetch as a follower'}
CONTROL_SOCKET = """
import socket, sys
listener = socket.socket(socket.AF_UNIX)
listener.settimeout(60)
listener.bind(sys.argv[1])
listener.listen()
print('listening', flush=True)
print(listener.accept()[0].recv(100), flush=True)
"""


class OtherUser(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        aws.serve(cls)

    def run_as(self, uid, code, *arguments):
        """Returns the standard output of the process."""
        child = self.enterContext(
            subprocess.Popen(
                [sys.executable, '-I', '-c', code, *map(str, arguments)],
                user=uid,
                cwd='/',
                stdout=subprocess.PIPE,
                stderr=subprocess.DEVNULL,
                text=True,
            )
        )
        self.addCleanup(child.kill)
        return child.stdout

    def relay(self, uid, address):
        return f'127.0.0.1:{int(self.run_as(uid, RELAY, *first_address(address)).readline())}'

    def test_only_the_owner_can_add_code_to_msk_connect(self):
        with mock.patch.object(
            self.account,
            'endpoint',
            'http://' + self.relay(OTHER_UID, self.account.endpoint.removeprefix('http://')),
        ):
            client = self.account.client('kafkaconnect')
        client.list_custom_plugins()
        error = aws.expect_error(
            client.create_custom_plugin, name='a', contentType='ZIP', location=location('plugins', 'a.zip')
        )
        self.assertIn('can run code', error[2])

    def denied(self, uid, address, topic, only=EVERYTHING):
        """Returns the names of the requests that fail with TOPIC_AUTHORIZATION_FAILED."""
        name, one = encode_string(topic), struct.pack('>i', 1)
        fetch = struct.pack('>iiib', 0, 0, 1000, 0) + one + name + struct.pack('>iiqi', 1, 0, 0, 1000)
        # The API key, the version, the body, and the bytes between the topic and its error in the response.
        requests = {
            'create': (19, 2, one + name + struct.pack('>ihiiib', 1, 1, 0, 0, 5000, 0), 0),
            'produce': (
                0,
                3,
                struct.pack('>hhi', -1, 1, 1000) + one + name + struct.pack('>iii', 1, 0, -1),
                8,
            ),
            'fetch': (1, 4, struct.pack('>i', -1) + fetch, 8),
            'fetch as a follower': (1, 4, struct.pack('>i', 2) + fetch, 8),
            'delete records': (21, 0, one + name + struct.pack('>iiqi', 1, 0, 0, 1000), 16),
            'add partitions': (37, 0, one + name + struct.pack('>iiib', 2, -1, 5000, 1), 0),
            'alter configs': (33, 0, one + b'\2' + name + struct.pack('>ib', 0, 1), None),
            'delete': (20, 1, one + name + struct.pack('>i', 5000), 0),
        }

        found = set()
        with RawConnection(self.relay(uid, address)) as connection:
            for request in filter(only.__contains__, requests):
                key, version, body, gap = requests[request]
                response = connection.call(key, version, body)
                at = response.index(one, 4) + 4 if gap is None else response.index(name) + len(name) + gap
                if struct.unpack_from('>h', response, at)[0] == 29:
                    found.add(request)

        return found

    def test_only_the_owner_can_use_service_topics(self):
        with (
            Folder() as folder,
            Server(
                '--preset',
                'single',
                '--data-dir',
                folder,
                environment={**os.environ, 'XDG_STATE_HOME': temporary_state_dir()},
            ) as server,
        ):
            self.assertEqual(self.denied(OTHER_UID, server.bootstrap, b'.schemas'), {'create'})
            for topic, expected in (
                ('__riparium_connect_configs', EVERYTHING),
                ('__amazon_msk_connect_offsets_sink_1', EVERYTHING),
                ('_confluent-ksql-default__command_topic', EVERYTHING),
                ('_schemas', CHANGES),
                ('__riparium_copy', CHANGES),
                ('orders', set()),
            ):
                server.ctl('topic', 'create', topic)
                for address in server.bootstrap, '127.0.0.1:9092':
                    self.assertEqual(self.denied(OTHER_UID, address, topic.encode()), expected, topic)
                self.assertEqual(self.denied(0, server.bootstrap, topic.encode()), set(), topic)

                if expected == EVERYTHING:
                    for helper in 'connect', 'sql':
                        with as_helper(helper):
                            is_own = ('sql' in helper) == ('sql' in topic)
                            self.assertEqual(
                                self.denied(0, server.bootstrap, topic.encode()) - {'delete'},
                                set() if is_own else EVERYTHING - {'delete'},
                            )

    def create_foreign_topic(self, server, topic):
        self.assertEqual(
            self.denied(OTHER_UID, server.bootstrap, topic.encode(), EVERYTHING - {'delete'}), set()
        )
        until(lambda: topic in server.ctl('topic', 'list', '--internal'), topic)

    def test_the_topic_of_a_registry_belongs_to_its_creator(self):
        folder = self.enterContext(Folder())
        with Server('--preset', 'single', '--data-dir', folder) as server:
            self.create_foreign_topic(server, '_schemas')
            self.assertIn('topic delete _schemas', ctl(folder, 'schema', 'enable')[2])

        with Server('--data-dir', folder, '--schema-registry') as server:
            self.assertIn('topic delete _schemas', ctl(folder, 'schema', 'list')[2])
            self.assertEqual(self.denied(OTHER_UID, server.bootstrap, b'_schemas'), set())  # This deletes it.
            self.assertEqual(self.denied(OTHER_UID, server.bootstrap, b'_schemas', {'create'}), {'create'})
            until(lambda: 'kafkastore.topic' in server.stderr(), 'the advice')

            until(lambda: ctl(folder, 'schema', 'list')[0] == 0, 'the registry works')
            server.ctl('schema', 'register', 'own', '-', '--type', 'avro', stdin='"int"')
            server.ctl('schema', 'disable')
            self.assertEqual(self.denied(OTHER_UID, server.bootstrap, b'_schemas'), CHANGES)

    def test_another_ksqldb_and_our_sql_servers_cannot_use_the_topics_of_each_other(self):
        with Folder() as folder, Server('--preset', 'single', '--data-dir', folder) as server:
            server.ctl('topic', 'create', '_confluent-ksql-mine__command_topic')
            self.assertEqual(
                self.denied(
                    OTHER_UID, server.bootstrap, b'_confluent-ksql-mine_query_A-changelog', {'create'}
                ),
                {'create'},
            )

            topic = '_confluent-ksql-default__command_topic'
            self.create_foreign_topic(server, topic)
            self.assertIn('RIPARIUM_SQL_KSQL_SERVICE_ID', ctl(folder, 'sql', 'enable')[2])
            with as_helper('sql'):
                until(
                    lambda: self.denied(0, server.bootstrap, topic.encode()) == EVERYTHING,
                    'the broker knows the topic',
                )

    def test_another_user_cannot_act_as_a_node(self):
        cluster_authorization_failed = 31
        with Folder() as folder, Server('--preset', 'single', '--data-dir', folder) as server:
            controller = server.address()[0].rpartition('.')[0] + '.101:9093'
            for uid in 0, OTHER_UID:
                with RawConnection(self.relay(uid, controller)) as connection:
                    for api in 'BrokerRegistration', 'Vote', 'Envelope':
                        error = connection.response_fields(
                            api, 0, 'error_code', broker_id=9, cluster_id='other'
                        )[0]
                        self.assertEqual(
                            error == cluster_authorization_failed, uid == OTHER_UID, (api, uid, error)
                        )

    def test_the_aws_endpoint_accepts_unknown_keys_only_from_the_owner(self):
        def list_clusters(uid, keys):
            with mock.patch.object(
                self.account,
                'endpoint',
                'http://' + self.relay(uid, self.account.endpoint.removeprefix('http://')),
            ):
                return self.account.client('kafka', keys).list_clusters()

        list_clusters(0, MADE_UP_KEYS)
        list_clusters(OTHER_UID, self.account.root)
        with as_helper('function'):
            list_clusters(0, self.account.root)
            self.assertEqual(
                aws.expect_error(list_clusters, 0, MADE_UP_KEYS)[:2], (403, 'UnrecognizedClientException')
            )
        self.assertEqual(
            aws.expect_error(list_clusters, OTHER_UID, MADE_UP_KEYS)[:2], (403, 'UnrecognizedClientException')
        )

    def test_the_iam_listener_accepts_unknown_keys_only_from_the_owner(self):
        arn = self.account.create(
            'iam', Provisioned=aws.provisioned(ClientAuthentication={'Sasl': {'Iam': {'Enabled': True}}})
        )
        brokers = self.account.brokers(arn, 'SaslIam')

        def logs_in(uid, keys):
            with mock.patch.dict(os.environ, keys):
                token = MSKAuthTokenProvider.generate_auth_token(aws.REGION)[0]
            with RawConnection(self.relay(uid, brokers), self.account.ca_file, 'localhost') as connection:
                return connection.log_in(b'OAUTHBEARER', f'n,,\1auth=Bearer {token}\1\1'.encode())

        self.assertTrue(logs_in(0, MADE_UP_KEYS))
        self.assertTrue(logs_in(OTHER_UID, self.account.root))
        self.assertFalse(logs_in(OTHER_UID, MADE_UP_KEYS))
        with as_helper('connect'):
            self.assertFalse(logs_in(0, MADE_UP_KEYS))

    def test_nothing_is_sent_to_the_control_socket_of_another_user(self):
        folder = self.enterContext(
            tempfile.TemporaryDirectory(dir='/tmp')
        )  # The other user may not reach the build folder.
        os.chown(folder, OTHER_UID, OTHER_UID)
        output = self.run_as(OTHER_UID, CONTROL_SOCKET, f'{folder}/control.sock')
        self.assertEqual(output.readline(), 'listening\n')
        linked = self.enterContext(Folder())
        pathlib.Path(linked, 'control.sock').symlink_to(f'{folder}/control.sock')
        self.assertIn('is a symbolic link', ctl(linked, 'status')[2])
        self.assertIn('another user', ctl(folder, 'status')[2])
        self.assertEqual(output.readline(), "b''\n")


if __name__ == '__main__':
    unittest.main(warnings='ignore')
