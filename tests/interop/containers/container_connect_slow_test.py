"""A live Connect worker in a container whose published listener admits anonymous clients."""

import json
import subprocess
import sys

from confluent_kafka import Consumer, KafkaException
from confluent_kafka.admin import AdminClient, ConfigResource, NewPartitions, NewTopic

from harness import aws
from harness.container_case import CONTAINER, ContainerCase, main
from harness.kafka_connect import CACHE_HOME, ConnectServer, install
from harness.server import as_helper, ripariumctl, run_cli

BOOTSTRAP, GROUP, CONFIGS = f'{CONTAINER}:9092', '__riparium_connect', '__riparium_connect_configs'
HALF_CLOSING_CLIENT = """
import socket, sys
client = socket.create_connection(tuple(sys.argv[1].removeprefix('http://').split(':')), 60)
client.sendall(sys.stdin.buffer.read())
client.shutdown(socket.SHUT_WR)
print(client.makefile().read())
"""


class ContainerConnect(ContainerCase):
    def test_only_the_owner_controls_the_worker(self):
        server = self.container(
            '--connect',
            XDG_CACHE_HOME=str(CACHE_HOME),
            KAFKA_ADVERTISED_LISTENERS=f'PLAINTEXT://{BOOTSTRAP}',
            KAFKA_SUPER_USERS='User:ANONYMOUS',
        )
        server.ready_seconds = ConnectServer.ready_seconds
        self.enterContext(server)
        self.assertIsNone(aws.round_trip(BOOTSTRAP, 'orders'))

        with self.subTest('a stranger'):
            self.assertIn(CONFIGS, subprocess.check_output(['kcat', '-b', BOOTSTRAP, '-L'], text=True))
            self.attack()

        with self.subTest('the owner half-closes after a request'):
            body = json.dumps(
                {
                    'name': 'out',
                    'config': {'connector.class': 'FileStreamSink', 'topics': 'none', 'file': '/dev/null'},
                }
            )
            request = (
                'POST /connectors HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n'
                f'Content-Length: {len(body)}\r\n\r\n{body}'
            )
            self.assertIn(
                '201 Created',
                subprocess.check_output(
                    [*self.inside, sys.executable, '-c', HALF_CLOSING_CLIENT, server.ready['connect']],
                    input=request,
                    text=True,
                ),
            )

        with self.subTest('the log explains a reset'), as_helper('function'):
            refused = subprocess.run(
                [*self.inside, sys.executable, '-c', HALF_CLOSING_CLIENT, server.ready['connect']],
                input=request,
                capture_output=True,
                text=True,
                check=False,
            )
            self.assertNotIn('HTTP', refused.stdout)
            self.assertIn('Port 8083 refused a client', server.stderr())

    def attack(self):
        settings = {'bootstrap.servers': BOOTSTRAP}
        admin = AdminClient(settings)
        run_cli(
            'acl', 'allow', '--principal', 'User:*', '--operation', 'all', '--topic', CONFIGS, '-b', BOOTSTRAP
        )

        self.assertEqual(aws.round_trip(BOOTSTRAP, CONFIGS), 'TOPIC_AUTHORIZATION_FAILED')
        self.assertRegex(ripariumctl('consume', CONFIGS, '-b', BOOTSTRAP, code=1), '(?i)authoriz')
        for futures in (
            admin.delete_topics([CONFIGS]),
            admin.create_topics([NewTopic(CONFIGS, 1, 1), NewTopic(CONFIGS.replace('_', '.'), 1, 1)]),
            admin.create_partitions([NewPartitions(CONFIGS, 2)]),
            admin.alter_configs([ConfigResource('topic', CONFIGS, {'cleanup.policy': 'delete'})]),
        ):
            for future in futures.values():
                self.assertRaisesRegex(KafkaException, 'TOPIC_AUTHORIZATION_FAILED', future.result, 30)

        member = Consumer({**settings, 'group.id': GROUP})
        self.addCleanup(member.close)
        member.subscribe(['orders'])
        self.assertEqual(member.poll(30).error().name(), 'GROUP_AUTHORIZATION_FAILED')


if __name__ == '__main__':
    install()
    main()
