"""Tests access from containers and the local network.

The test runs in its own network namespace, with dummy interfaces in the loopback range. It is skipped if
namespaces are unavailable.
"""

import json
import os
import subprocess
import sys
import unittest

from harness import registries
from harness.control import ctl, status
from harness.raw_client import RawConnection, ctl_output
from harness.server import CTL, Folder, Server

UNSHARE = ['unshare', '--net'] + ([] if os.geteuid() == 0 else ['--map-root-user'])
BRIDGE, NETWORK = '127.0.17.1', '127.0.168.1'


def ip(args):
    subprocess.run(['ip', *args.split()], check=True)


def add_interface(name, address):
    ip(f'link add {name} up type bridge')
    ip(f'address add {address}/24 dev {name}')


class NetworkAccess(unittest.TestCase):
    def setUp(self):
        self.data = self.enterContext(Folder())

    def public(self):
        return status(self.data)['cluster'].get('public_listeners', {})

    def kcat(self, *args, stdin=None):
        return subprocess.run(
            ['kcat', '-b', self.public()['plaintext'].split(',')[0], *args],
            input=stdin,
            capture_output=True,
            text=True,
            timeout=60,
            check=True,
        ).stdout

    def test_a_container_reaches_every_broker_through_the_bridge(self):
        switch = ('cluster', 'listeners', 'plaintext,tls', '--reach', 'containers')
        with Server('--preset', 'ha', '--data-dir', self.data):
            ctl_output(self.data, 'topic', 'create', 'orders:6')
            self.assertIn('no bridge for containers', ctl(self.data, *switch)[2])

            add_interface('docker0', BRIDGE)
            ctl_output(self.data, *switch)
            ctl_output(self.data, 'broker', 'create', 'a')
            before = self.public()

        with Server('--data-dir', self.data) as again:
            self.assertEqual(again.ready['public_listeners'], before)
            self.kcat('-Pt', 'orders', stdin='from a container\n')
            self.assertEqual(
                self.kcat('-G', 'readers', '-c1', '-Xauto.offset.reset=earliest', 'orders'),
                'from a container\n',
            )

            self.assertEqual(
                {broker['name'] for broker in json.loads(self.kcat('-LJ'))['brokers']},
                {f'{BRIDGE}:100{broker}2' for broker in (1, 2, 3, 4)},
            )
            for name in (BRIDGE, 'host.docker.internal'):
                with RawConnection(before['tls'], again.ready['ca'], name) as line:
                    self.assertTrue(line.responds())

        ip('link delete docker0')
        with Server('--data-dir', self.data) as without:
            self.assertEqual(self.public(), {})
            self.assertIn('from this machine only', without.stderr())

    def test_only_authenticated_listeners_are_exposed_to_the_network(self):
        add_interface('eth0', NETWORK)
        with Server('--preset', 'single', '--data-dir', self.data):
            self.assertIn(
                'could read, write and delete',
                ctl(self.data, 'cluster', 'listeners', 'tls,mtls,sasl_plaintext', '--reach', 'network')[2],
            )
            ctl_output(
                self.data, 'cluster', 'listeners', 'plaintext,tls,scram,sasl_plaintext', '--reach', 'network'
            )
            listening = subprocess.run(
                ['ss', '-Hltn', 'src', NETWORK], capture_output=True, text=True, check=True
            ).stdout
            self.assertEqual([line.split()[3] for line in listening.splitlines()], [self.public()['scram']])

    def test_a_document_opens_ports_beyond_loopback_only_after_approval(self):
        add_interface('eth1', '127.0.169.1')
        self.addCleanup(ip, 'link delete eth1')

        document = f'{self.data}/demo.riparium'
        with open(document, 'w') as file:
            json.dump(
                {
                    'version': 1,
                    'name': 'demo',
                    'azs': [{'name': 'a', 'brokers': [{'id': 1, 'storage_gib': 1}]}],
                    'listeners': {'scram': True, 'reach': 'network'},
                },
                file,
            )
        self.assertIn(
            'not approved',
            subprocess.run(
                [CTL, 'run', '--file', document, '--', 'true'], capture_output=True, text=True
            ).stderr,
        )
        with Server(document) as server:
            self.assertIn('is not approved', server.stderr())
            self.assertEqual(self.public(), {})

        ctl_output(f'{self.data}/demo.data', 'approval', 'grant', document, '--yes')
        with Server(document):
            self.assertIn('scram', self.public())

    def test_requesting_a_blocked_reach_approves_it_unless_the_request_fails(self):
        document, data = f'{self.data}/demo.riparium', f'{self.data}/demo.data'
        with open(document, 'w') as file:
            json.dump(
                {
                    'version': 1,
                    'name': 'demo',
                    'azs': [{'name': 'a', 'brokers': [{'id': 1, 'storage_gib': 1}]}],
                    'listeners': {'reach': 'containers'},
                },
                file,
            )

        approved = lambda: [
            item['approved']
            for item in json.loads(ctl_output(data, 'approval', 'list', document, '-o', 'json'))
        ]
        switch = ('cluster', 'listeners', 'plaintext', '--reach', 'containers')

        with Server(document):
            self.assertIn('no bridge for containers', ctl(data, *switch)[2])
            self.assertEqual(approved(), [False])

            add_interface('docker0', BRIDGE)
            self.addCleanup(ip, 'link delete docker0')
            ctl_output(data, *switch)
            self.assertEqual(approved(), [True])
            self.assertIn('plaintext', self.public())


if __name__ == '__main__':
    if sys.argv[1:2] != ['--inside']:
        if subprocess.run([*UNSHARE, 'ip', 'link', 'add', 'probe', 'type', 'bridge']).returncode != 0:
            registries.skip_or_fail('this system gives no network namespace')
        sys.exit(subprocess.run([*UNSHARE, sys.executable, '-B', __file__, '--inside']).returncode)
    ip('link set lo up')
    unittest.main(argv=sys.argv[:1], warnings='ignore')
