"""A container as a host on networks: its names, later networks,
created clusters and hardened file systems.
"""

import contextlib
import http.client
import json
import os
import socket
import ssl
import subprocess
import urllib.parse

from harness import aws
from harness.container_case import CONTAINER, TOKEN, ContainerCase, main
from harness.raw_client import RawConnection
from harness.server import ripariumctl, run_cli
from harness.waiting import attempts, until

LATER, NEIGHBOUR = '198.51.100.2', '192.0.2.3'
WITH_ACCOUNT = '--preset', 'single', '--listeners', 'plaintext,iam', '--schema-registry', '--aws'


def registry_status(host, address=CONTAINER):
    with contextlib.closing(http.client.HTTPConnection(address, 8081, timeout=60)) as connection:
        connection.request('GET', '/subjects', headers={'Host': f'{host}:8081'})
        return connection.getresponse().status


def iam_message(host):
    """The message of AWS_MSK_IAM, which signs the host that the client has dialled."""
    from botocore import auth, awsrequest, credentials

    request = awsrequest.AWSRequest('GET', f'https://{host}/', params={'Action': 'kafka-cluster:Connect'})
    auth.SigV4QueryAuth(
        credentials.Credentials('riparium', TOKEN), 'kafka-cluster', aws.REGION, 900
    ).add_auth(request)
    query = urllib.parse.parse_qsl(urllib.parse.urlsplit(request.url).query)
    return json.dumps(
        {'version': '2020_10_22', 'host': host, **{name.lower(): value for name, value in query}}
    ).encode()


def await_port(address, port):
    for _ in attempts(f'{address}:{port} is open'):
        with contextlib.suppress(ConnectionRefusedError):
            return socket.create_connection((address, port)).close()


def readable_by_others(folder):
    """The files that another user can open, if they know the path."""
    for path in folder.iterdir() if folder.stat().st_mode & 0o011 else ():
        with contextlib.suppress(FileNotFoundError):
            if path.is_dir():
                yield from readable_by_others(path)
            elif path.stat().st_mode & 0o066 and path.name != 'ready':
                yield str(path)


class ContainerNetwork(ContainerCase):
    def test_every_port_accepts_the_names_of_its_networks_but_no_public_name(self):
        with self.container(
            *WITH_ACCOUNT,
            RIPARIUM_TOKEN=TOKEN,
            RIPARIUM_HOST_NAMES='listed.example.com',
            EVENT_BUS_SERVICE_HOST='10.96.0.7',
        ) as server:
            ca, broker = server.ready['ca'], f'{CONTAINER}:20801'
            self.assertEqual(server.bootstrap, 'localhost:10201')
            self.assertEqual(list(readable_by_others(self.volume / 'riparium')), [ca])
            server.ctl('certificate', 'list')

            for name in (
                'queue',
                'shop-queue-1.shop-net',
                'queue.dev.svc.cluster.local',
                'listed.example.com',
                '127.0.0.1',
            ):
                with self.subTest(name), RawConnection(broker, ca, name) as connection:
                    self.assertTrue(connection.log_in(b'AWS_MSK_IAM', iam_message(name)))
                    self.assertEqual(registry_status(name), 200)

            self.assertRaises(ssl.SSLCertVerificationError, RawConnection, broker, ca, 'bank.example.com')
            until(lambda: 'RIPARIUM_HOST_NAMES' in server.stderr(), 'the fix in the log')
            self.assertEqual(registry_status('bank.example.com'), 403)
            with RawConnection(broker, ca) as connection:  # It sends no SNI, like Java for "event-bus".
                self.assertIn(('DNS', 'event-bus'), connection.socket.getpeercert()['subjectAltName'])
                self.assertFalse(connection.log_in(b'AWS_MSK_IAM', iam_message('bank.example.com')))

    def test_a_later_network_is_served_and_advertised(self):
        with self.container(
            '--preset', 'single', '--listeners', 'plaintext,tls', '--schema-registry'
        ) as server:
            for prefix, address in ([], '198.51.100.1'), (self.inside, LATER):
                subprocess.check_call([*prefix, 'ip', 'address', 'add', f'{address}/24', 'dev', 'eth0'])

            await_port(LATER, 20401)
            with RawConnection(f'{LATER}:20401', server.ready['ca']) as connection:
                self.assertIn(LATER.encode(), connection.metadata())
            await_port(LATER, 8081)
            self.assertEqual(registry_status(LATER, LATER), 200)

    def test_a_separate_controller_only_answers_probes_also_on_a_later_network(self):
        with self.container(
            KAFKA_PROCESS_ROLES='controller',
            KAFKA_CONTROLLER_QUORUM_VOTERS='1@controller:9093',
            KAFKA_LISTENERS='CONTROLLER://controller:9093',
        ) as server:
            for prefix, address in ([], '203.0.113.1'), (self.inside, '203.0.113.2'):
                subprocess.check_call([*prefix, 'ip', 'address', 'add', f'{address}/24', 'dev', 'eth0'])

            await_port('203.0.113.2', 9093)
            self.assertEqual((server.ready, list(self.volume.iterdir())), ({'state': 'idle'}, []))

    def test_only_another_container_is_reported_for_localhost_and_only_once(self):
        subprocess.check_call(['ip', 'address', 'add', f'{NEIGHBOUR}/24', 'dev', 'eth0'])
        with self.container('--preset', 'single') as server:
            for port, source in (
                (10201, None),
                (20201, (NEIGHBOUR, 0)),
                (10201, (NEIGHBOUR, 0)),
                (10201, (NEIGHBOUR, 0)),
            ):
                with RawConnection(f'{CONTAINER}:{port}', source=source) as connection:
                    connection.metadata()

            until(lambda: NEIGHBOUR in server.stderr(), 'the warning')
            self.assertRegex(server.stderr(), f'{NEIGHBOUR}.*localhost:10201.* to 20201')
            self.assertEqual(server.stderr().count('in another container'), 1)

            tool = run_cli(
                'kafka-tool',
                'kafka-cluster',
                'cluster-id',
                '--bootstrap-server',
                f'{CONTAINER}:10201',
                code=None,
            )
            self.assertRegex(tool.stderr, 'advertises localhost:10201.*KAFKA_ADVERTISED_LISTENERS')

    def test_a_created_cluster_is_published_also_after_a_restart_without_a_home_folder(self):
        def hardened():
            server = self.container(
                *WITH_ACCOUNT, RIPARIUM_TOKEN=TOKEN, HOME=os.devnull, RIPARIUM_SCRATCH_DIR=str(self.volume)
            )
            del server.environment['XDG_STATE_HOME']
            return server

        def active_brokers():
            until(
                lambda: kafka.describe_cluster(ClusterArn=arn)['ClusterInfo']['State'] == 'ACTIVE',
                'the cluster is active',
            )
            return kafka.get_bootstrap_brokers(ClusterArn=arn)['BootstrapBrokerStringTls']

        kafka = aws.boto3.client(
            'kafka',
            aws.REGION,
            endpoint_url=f'http://{CONTAINER}:4590',
            aws_access_key_id='riparium',
            aws_secret_access_key=TOKEN,
        )
        with hardened() as server:
            arn = kafka.create_cluster(ClusterName='orders', **aws.provisioned())['ClusterArn']
            self.assertEqual(active_brokers(), f'{CONTAINER}:21401,{CONTAINER}:21402')
            node = kafka.list_nodes(ClusterArn=arn)['NodeInfoList'][0]['BrokerNodeInfo']
            self.assertEqual((node['Endpoints'], node['ClientVpcIpAddress']), ([CONTAINER], CONTAINER))
            ripariumctl('topic', 'create', 'kept', '--data-dir', 'orders', env=server.environment)

            status = json.loads(ripariumctl('status', '-o', 'json', env=server.environment))
            self.assertEqual(status['cluster']['data_dir'], server.ready['data_dir'])

        subprocess.check_call(
            ['chmod', '-R', 'g+rwX', server.ready['data_dir']]
        )  # As Kubernetes does for fsGroup.
        with hardened() as server:
            await_port(CONTAINER, 11401)
            with RawConnection(f'{CONTAINER}:11401', server.ready['ca'], 'queue') as connection:
                until(lambda: b'kept' in connection.metadata(), 'the topic')


if __name__ == '__main__':
    main()
