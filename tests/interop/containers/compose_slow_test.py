"""Compose files for other Kafka images run on Docker Engine with only the image changed."""

import json
import re
import time
import unittest

from harness import containers
from harness.containers import compose_program, docker, logs, run
from harness.image_case import IMAGE, Case, archive, ctl_in, main, read, wait_until_healthy
from harness.server import ROOT
from harness.waiting import until

COMPOSE_FILES = ROOT / 'tests/interop/containers/compose'


def setUpModule():
    unittest.enterModuleContext(containers.docker_engine())
    docker('load', '--input', archive('riparium'))


def compose_up(project, text, folder=COMPOSE_FILES):
    text = re.sub(r'image: \S*kafka\S*', f'image: {IMAGE}', text)
    run(
        compose_program(),
        '--project-name',
        project,
        '--project-directory',
        folder,
        '--file',
        '-',
        'up',
        '--detach',
        input=text,
    )


class Compose(Case):
    def up(self, name, folder=COMPOSE_FILES):
        """Starts a compose file with only its image changed, and returns the broker's container."""
        try:
            compose_up(name, (folder / f'{name}.yaml').read_text(), folder)
        except AssertionError as error:
            error.add_note(logs(f'{name}-kafka-1'))
            raise
        return wait_until_healthy(f'{name}-kafka-1')

    def output_of(self, container):
        self.assertEqual(docker('wait', container), '0', logs(container))
        return logs(container)

    def test_defaults(self):
        self.up('defaults')
        self.round_trip('localhost:9092')

    def test_two_listeners(self):
        self.up('two_listeners')
        self.assertIn('Cluster ID: q1Sh-9_ISia_zwGINzRvyQ\n', self.output_of('two_listeners-init-1'))
        self.round_trip('localhost:29092')
        self.assertIn('"orders" with 4 partitions', run('kcat', '-b', 'localhost:29092', '-L'))

    def test_internal_only(self):
        self.up('internal_only')
        self.output_of('internal_only-init-1')
        script = (
            'echo hello | ripariumctl produce orders -k key; ripariumctl consume orders; ripariumctl topic '
            'describe orders'
        )
        printed = docker(
            'run',
            '--network=internal_only_default',
            '--env=KAFKA_BOOTSTRAP_SERVERS=kafka:9092',
            IMAGE,
            'sh',
            '-ec',
            script,
        )
        self.assertRegex(printed, '(?s)hello.*5 partitions.*compact')

    def test_sasl_plain(self):
        self.up('sasl_plain')
        login = '-Xsecurity.protocol=SASL_PLAINTEXT', '-Xsasl.mechanism=PLAIN', '-Xsasl.username=alice'
        self.round_trip('127.0.0.1:9094', *login, '-Xsasl.password=alice-secret')
        self.assertIn(
            'SASL authentication error',
            run('kcat', '-b', '127.0.0.1:9094', '-L', *login, '-Xsasl.password=wrong', code=1),
        )

    def test_properties_file(self):
        self.up('properties_file')
        self.round_trip('localhost:39092')
        self.assertRegex(
            run('kcat', '-b', 'localhost:39092', '-L'),
            '(?s)broker 7 at localhost:39092.*"orders" with 3 partitions',
        )

    def test_confluent_with_zookeeper(self):
        self.assertIn('ZooKeeper', logs(self.up('confluent')))
        self.assertIn('Created topic orders.', self.output_of('confluent-init-1'))
        self.round_trip('localhost:9092')

    def test_bitnami_with_users(self):
        self.up('bitnami')
        self.round_trip(
            '127.0.0.1:9094',
            '-Xsecurity.protocol=SASL_PLAINTEXT',
            '-Xsasl.mechanism=SCRAM-SHA-256',
            '-Xsasl.username=alice',
            '-Xsasl.password=alice-secret',
        )
        run('kcat', '-b', '127.0.0.1:9094', '-L', code=1)

    def test_three_brokers_are_refused_and_the_printed_service_replaces_them(self):
        compose_up('three', (COMPOSE_FILES / 'three_brokers.yaml').read_text())
        self.assertNotIn('0', docker('wait', 'three-kafka1-1', 'three-kafka2-1', 'three-kafka3-1').split())

        error = logs('three-kafka2-1')
        compose_up('one', error[error.index('services:') :])
        wait_until_healthy(docker('ps', '--quiet'))
        self.round_trip('localhost:29092')
        self.assertIn('3 brokers', run('kcat', '-b', 'localhost:29092', '-L'))
        self.assertIn(
            'orders',
            docker(
                'run',
                '--network=one_default',
                IMAGE,
                'kafka-topics',
                '--list',
                '--bootstrap-server=kafka2:9092',
            ),
        )

    def test_the_example_keeps_billing_without_an_az(self):
        kafka = self.up('compose', ROOT / 'resources/examples/compose')
        self.assertIn(
            'total', until(lambda: read('localhost:10201', 'invoices'), lambda: logs('compose-shop-1'))[0]
        )
        ctl_in(kafka, 'fault', 'az', 'cut', 'a')
        cut = f'order-{int(time.time())}'
        until(
            lambda: json.loads(ctl_in(kafka, 'status', '-o', 'json'))['partitions']['under_replicated'],
            'the brokers notice the cut',
        )
        until(
            lambda: max(read('localhost:10202', 'invoices', '-f', r'%k\n')) > cut,
            lambda: logs('compose-shop-1'),
            120,
        )


if __name__ == '__main__':
    main(compose_program, '--only', 'cli')
