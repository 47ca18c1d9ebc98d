"""The container images under podman: Testcontainers, volumes, listeners and attach.

It builds both images, unless RIPARIUM_RELEASE names a folder that has them.
"""

import concurrent.futures
import json
import os
import re
import sys
import time
import unittest

from harness import apache_kafka, containers, registries
from harness.containers import logs, podman, run
from harness.image_case import IMAGE, Case, archive, ctl_in, inspect, main, read, wait_until_healthy
from harness.server import CTL, Folder, ripariumctl, run_cli
from harness.waiting import until, until_equal

FULL_IMAGE = 'localhost/riparium-full'
RUN, DATA, TOKEN = '/etc/kafka/docker/run', '/var/lib/kafka/data', 'a-token-for-this-test'
PEERS = registries.PEERS / 'testcontainers'
registries.OPTIONAL_WHEELS['testcontainers'] = 'testcontainers==4.16.0 packaging==25.0'
apache_kafka.OPTIONAL_ARTIFACTS['testcontainers'] = [
    'org.testcontainers:testcontainers-kafka:2.0.5',
    f'org.apache.kafka:kafka-clients:{apache_kafka.VERSION}',
]


def setUpModule():
    unittest.enterModuleContext(containers.engine())
    podman('load', '--input', archive('riparium'))


def start(*words):
    return wait_until_healthy(podman('run', '--detach', *words))


def ready_line(container):
    return json.loads(until(lambda: podman('logs', container), lambda: logs(container)).splitlines()[0])


class Container(Case):
    def test_the_cli_image_is_at_most_40_mb(self):
        self.assertLessEqual(archive('riparium').stat().st_size, 40e6)

    def test_it_reads_files_in_other_encodings(self):
        script = (
            r"printf 'caf\351\n' | ripariumctl produce orders --encoding windows-1252; "
            r"printf '\223\214\n' | ripariumctl produce orders --encoding shift_jis; "
            'ripariumctl consume orders'
        )
        printed = podman('run', IMAGE, 'ripariumctl', 'run', '--topic', 'orders', '--', 'sh', '-ec', script)
        self.assertCountEqual(printed.split(), ['café', '東'])

    def test_it_runs_without_root_and_stops_cleanly_on_sigterm(self):
        began = time.monotonic()
        kafka = podman('run', '--detach', '--publish=9092:9092', '--cap-drop=all', IMAGE)
        started = time.monotonic()
        until(
            lambda: run_cli('topic', 'list', '-b', '127.0.0.1:9092', code=None).returncode == 0,
            lambda: logs(kafka),
        )
        print(
            f'First answer {time.monotonic() - began:.2f} s after `podman run`, which itself took '
            f'{started - began:.2f} s',
            flush=True,
        )
        wait_until_healthy(kafka)
        self.assertRegex(
            podman('exec', kafka, 'cat', '/proc/1/status'), r'(?s)Name:\tripariumctl.*Uid:\t1000\t'
        )
        podman('stop', kafka)
        self.assertEqual(inspect(kafka, 'State.ExitCode'), '0', logs(kafka))

    def test_the_health_check_fails_without_a_cluster(self):
        idle = podman('run', '--detach', IMAGE, 'sleep', '600')
        podman('healthcheck', 'run', idle, code=None)
        self.assertNotEqual(
            json.loads(podman('inspect', idle))[0]['State']['Health']['Log'][0]['ExitCode'], 0
        )

    def test_it_runs_as_any_user(self):
        start('--publish=9092:9092', '--user=4321:4321', IMAGE)
        self.round_trip('localhost:9092')

    def test_records_survive_kill_9_in_the_same_container_and_in_a_new_one(self):
        options = '--publish=9092:9092', f'--volume=kept:{DATA}', IMAGE
        records = [str(number) for number in range(1000)]

        kafka = start(*options)
        run('kcat', '-b', 'localhost:9092', '-P', '-t', 'orders', '-p', '0', input='\n'.join(records))

        podman('kill', '--signal=KILL', kafka)
        self.assertEqual(podman('wait', kafka), '137')
        podman('start', kafka)
        until(lambda: logs(kafka).count('Kafka Server started') == 2, lambda: logs(kafka))
        self.assertEqual(read('localhost:9092'), records)

        podman('kill', '--signal=KILL', kafka)
        podman('rm', '--force', kafka)
        start(*options)
        self.assertEqual(read('localhost:9092'), records)

    def volume_error(self, owner, mode):
        with Folder() as folder:
            os.chown(folder, owner, owner)
            os.chmod(folder, 0o755)
            kafka = podman('run', '--detach', '--timeout=30', f'--volume={folder}:{DATA}:{mode}', IMAGE)
            self.assertIn(podman('wait', kafka), ('1', '2'))
        error = logs(kafka)
        self.assertEqual(len(error.splitlines()), 1, error)
        self.assertIn(DATA, error)
        return error

    def test_a_read_only_volume_gives_one_error(self):
        self.assertRegex(self.volume_error(1000, 'ro'), '(?i)read-only')

    def test_a_volume_of_another_user_gives_one_error_with_the_fix(self):
        self.assertRegex(self.volume_error(4321, 'rw'), 'chown.* 1000')

    def test_the_start_commands_of_other_images_work_also_after_a_restart(self):
        formatting = (
            'format --ignore-formatted -t $(kafka-storage random-uuid) -c config/kraft/server.properties'
        )
        for script in (
            f'bin/kafka-storage.sh {formatting}; exec bin/kafka-server-start.sh config/server.properties '
            '--override node.id=7',
            f'cd /etc/confluent/docker; sed -i /ZOOKEEPER/d configure; echo "kafka-storage {formatting}" >> '
            'ensure; KAFKA_NODE_ID=7 exec ./run',
            'cd /opt/bitnami/scripts/kafka; ./setup.sh; KAFKA_CFG_NODE_ID=7 exec ./entrypoint.sh ./run.sh',
            'BROKER_ID_COMMAND="echo 7" KAFKA_ZOOKEEPER_CONNECT=zookeeper exec start-kafka.sh',
            'BROKER_ID=7 exec /docker-entrypoint.sh start',
        ):
            with self.subTest(script):
                kafka = start(IMAGE, 'sh', '-ec', script)
                podman('restart', kafka)
                until_equal(lambda kafka=kafka: logs(kafka).count('[KafkaServer id=7] started'), 2)

    def test_topics_stay_in_the_volumes_of_other_images(self):
        as_bitnami_leaves_it = (
            'cd /bitnami/kafka; chown 0:0 . data; chmod 775 . data; touch data/meta.properties'
        )
        podman('run', '--user=0', '--volume=bitnami:/bitnami', IMAGE, 'sh', '-ec', as_bitnami_leaves_it)

        for volume in (
            'bitnami:/bitnami',
            'wurstmeister:/kafka',
            'confluent:/var/lib/kafka',
            'apache:/tmp/kraft-combined-logs',
        ):
            with self.subTest(volume):
                kafka = start('--volume', volume, '--env=KAFKA_CREATE_TOPICS=orders:1:1', IMAGE)
                podman('rm', '--force', '--volumes', kafka)
                self.assertIn('orders', ctl_in(start('--volume', volume, IMAGE), 'topic', 'list'))

    def test_kafkas_tools_have_the_names_and_folders_of_other_images(self):
        kafka = start(IMAGE)
        podman('exec', kafka, 'cub', 'kafka-ready', '-b', 'localhost:9092', '1', '120')
        podman('exec', kafka, 'dub', 'wait', 'localhost', '9092', '120')
        podman('exec', kafka, 'ub', 'sr-ready', 'localhost', '1', '0', code=1)

        for folder in '', '/opt/kafka/bin/', '/opt/bitnami/kafka/bin/', '/kafka/bin/', '/usr/bin/':
            for name in 'kafka-cluster', 'kafka-cluster.sh':
                self.assertIn(
                    'Cluster ID: ', podman('exec', kafka, folder + name, 'cluster-id', '-b', 'localhost:9092')
                )
        self.assertIn("'ripariumctl workload run'", podman('exec', kafka, 'kafka-producer-perf-test', code=1))


class Testcontainers(Case):
    """The modules for Python and Node.js take the tag for a version of Confluent Platform, and choose their
    start script by it.
    """

    @classmethod
    def setUpClass(cls):
        cls.image, cls.kraft_image = f'{IMAGE}:{ripariumctl("--version").split()[1]}', f'{IMAGE}:8.0.0'
        podman('tag', IMAGE, cls.kraft_image)

    def test_java(self):
        jars = apache_kafka.FOLDER / 'testcontainers/*'
        self.assertEqual(
            run('java', '-XX:TieredStopAtLevel=1', '-cp', jars, PEERS / 'RoundTrip.java', self.image), 'hello'
        )

    def test_python(self):
        environment = registries.python_environment(registries.toolchain('testcontainers'))
        for words in [self.image], [self.kraft_image, 'kraft']:
            self.assertEqual(run(sys.executable, PEERS / 'round_trip.py', *words, env=environment), 'hello')

    def test_node(self):
        node, environment = registries.node('testcontainers')
        for image in self.image, self.kraft_image:
            self.assertEqual(run(node, PEERS / 'round_trip.js', image, env=environment), 'hello')


class ThreeAzs(Case):
    def test_clients_on_the_host_and_in_a_container_use_every_listener_at_once(self):
        listeners = ['plaintext', 'tls', 'scram', 'iam']
        ports = [
            f'--publish={port}:{port}'
            for port in ('10201-10203', '10401-10403', '10601-10603', '10801-10803', 8081, 4590)
        ]

        podman('network', 'create', 'shop')
        kafka = start(
            '--network=shop',
            '--name=kafka',
            '--hostname=kafka',
            f'--env=RIPARIUM_TOKEN={TOKEN}',
            *ports,
            IMAGE,
            RUN,
            '--preset',
            'ha',
            '--listeners',
            ','.join(listeners),
            '--schema-registry',
            '--aws',
        )
        ca = containers.PRIVATE / 'ca.pem'
        ca.write_text(podman('exec', kafka, 'cat', ready_line(kafka)['ca']))

        ctl_in(kafka, 'topic', 'create', *listeners, '-p', 3, '-r', 3)
        ctl_in(kafka, 'user', 'create', 'alice', '--password-stdin', input='alice-secret')

        environment = {
            **registries.python_environment(registries.toolchain('aws')),
            'AWS_ACCESS_KEY_ID': 'riparium',
            'AWS_SECRET_ACCESS_KEY': TOKEN,
            'AWS_DEFAULT_REGION': 'us-east-1',
        }
        # The other container borrows this machine's Python.
        in_container = [
            'podman',
            'run',
            '--network=shop',
            '--no-healthcheck',
            '--user=0',
            '--env=PYTHONPATH',
            '--env=AWS_*',
            *(f'--volume={path}:{path}:ro' for path in ('/usr', registries.PEERS, registries.CACHE, ca)),
            IMAGE,
        ]
        client = sys.executable, registries.PEERS / 'container_client.py'

        with concurrent.futures.ThreadPoolExecutor() as pool:
            results = {
                'host': pool.submit(
                    run, *client, 'localhost', 10000, ca, 'host', 'container', env=environment
                ),
                'container': pool.submit(
                    run, *in_container, *client, 'kafka', 20000, ca, 'container', 'host', env=environment
                ),
            }

        for place, prefix, host in ('host', [], 'localhost'), ('container', in_container, 'kafka'):
            with self.subTest(f'Kafka from the {place}'):
                self.assertEqual(results[place].result().split(), listeners)
            with self.subTest(f'the registry from the {place}'):
                self.assertEqual(
                    run(*prefix, 'busybox', 'wget', '-qO-', f'http://{host}:8081/subjects'), '[]'
                )

            with self.subTest(f'AWS from the {place}'):
                aws = (
                    *prefix,
                    sys.executable,
                    '-m',
                    'awscli',
                    f'--endpoint-url=http://{host}:4590',
                    'sts',
                    'get-caller-identity',
                )
                self.assertIn(':root', run(*aws, env=environment))
                self.assertIn(
                    'Signature', run(*aws, env={**environment, 'AWS_SECRET_ACCESS_KEY': 'wrong'}, code=255)
                )

    def test_attach_injects_a_fault_only_with_the_token(self):
        kafka = start(
            f'--env=RIPARIUM_TOKEN={TOKEN}',
            '--publish=9099:9099',
            '--publish=10201-10203:10201-10203',
            IMAGE,
            RUN,
            '--preset',
            'ha',
        )

        def kill_broker(broker, token, code):
            return ripariumctl(
                'cluster',
                'attach',
                'localhost:9099',
                '--',
                CTL,
                'fault',
                'broker',
                'kill',
                broker,
                env={**os.environ, 'RIPARIUM_TOKEN': token},
                code=code,
            )

        self.assertIn('RIPARIUM_TOKEN', kill_broker(3, 'not-the-token-of-this-test', 1))
        kill_broker(2, TOKEN, 0)
        until_equal(
            lambda: sorted(re.findall(r'broker (\d) at', run('kcat', '-b', 'localhost:10201', '-L'))),
            ['1', '3'],
        )
        podman('healthcheck', 'run', kafka)


class FullImage(Case):
    def test_connect_sql_and_the_aws_emulator_work_without_a_network(self):
        podman('load', '--input', archive('riparium-full'))
        kafka = start(
            '--network=none',
            f'--env=RIPARIUM_TOKEN={TOKEN}',
            FULL_IMAGE,
            RUN,
            '--preset',
            'single',
            '--connect',
            '--sql',
            '--aws',
        )
        ctl_in(kafka, 'topic', 'create', 'orders')
        ctl_in(kafka, 'produce', 'orders', input='{"total": 617}')

        with self.subTest('SQL'):
            query = (
                "CREATE STREAM orders (total INT) WITH (KAFKA_TOPIC='orders', VALUE_FORMAT='JSON'); SELECT "
                'total * 2 FROM orders EMIT CHANGES LIMIT 1;'
            )
            self.assertIn('1234', ctl_in(kafka, 'sql', '--from-beginning', '-e', query))

        with self.subTest('Connect'):
            connector = {
                'name': 'file',
                'config': {
                    'connector.class': 'FileStreamSink',
                    'topics': 'orders',
                    'file': '/tmp/orders',
                    'value.converter': 'org.apache.kafka.connect.storage.StringConverter',
                },
            }
            ctl_in(kafka, 'connector', 'create', '--file', '-', input=json.dumps(connector))
            until_equal(lambda: podman('exec', kafka, 'cat', '/tmp/orders', code=None), '{"total": 617}')

        with self.subTest('S3'):
            aws = (
                'nsenter',
                '--net',
                '--target',
                inspect(kafka, 'State.Pid'),
                sys.executable,
                '-m',
                'awscli',
                '--endpoint-url=http://localhost:4590',
            )
            environment = {
                **registries.python_environment(registries.toolchain('aws')),
                'AWS_ACCESS_KEY_ID': 'riparium',
                'AWS_SECRET_ACCESS_KEY': TOKEN,
            }
            run(*aws, 's3', 'mb', 's3://invoices', env=environment)
            self.assertIn('invoices', run(*aws, 's3', 'ls', env=environment))


def download():
    registries.node('testcontainers')
    for name in 'testcontainers', 'python-clients', 'aws':
        registries.toolchain(name)
    if reason := apache_kafka.missing('testcontainers'):
        registries.skip_or_fail(reason)


if __name__ == '__main__':
    main(download)
