"""Every feature works when the nodes share 127.0.0.1, and every address that is printed really listens."""

import json
import re
import shutil
import socket
import subprocess
import unittest

from harness import aws, streaming_sql
from harness.control import status
from harness.kafka_connect import ConnectServer
from harness.prometheus import WEB
from harness.root import needs_root
from harness.server import Folder, Server
from harness.waiting import until


def connects(address, seconds=30):
    host, port = address.split(':')
    try:
        socket.create_connection((host, int(port)), seconds).close()
    except OSError:
        return False
    return True


def page(url):
    try:
        return WEB.open(url, timeout=30).read().decode()
    except OSError:
        return ''


class SharedAddress(unittest.TestCase):
    def setUp(self):
        """Takes port 9092 on every address, as Docker does, but only on the loopback interface."""
        other = self.enterContext(socket.socket())
        other.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        other.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, b'lo')
        try:
            other.bind(('', 9092))
        except OSError:
            self.skipTest('Another program uses port 9092.')
        other.listen()
        self.data = self.enterContext(Folder())

    def listeners(self):
        return status(self.data)['cluster']['listeners']

    def test_addresses_survive_new_brokers_listeners_clusters_and_a_restart(self):
        with Server('--preset', 'ha', '--data-dir', self.data) as server:
            self.assertNotIn('default_port', server.ready)
            server.ctl('broker', 'create', 'a')
            server.ctl('cluster', 'listeners', 'plaintext,scram')
            before = self.listeners()

            server.ctl('cluster', 'listeners', 'plaintext,tls,scram')
            after = self.listeners()
            self.assertEqual(after | before, after)

        copy = shutil.copytree(self.data, self.enterContext(Folder()), dirs_exist_ok=True)
        with Server('--preset', 'ha'), Server('--data-dir', copy), Server('--data-dir', self.data):
            self.assertEqual(self.listeners(), after)
            self.assertEqual(
                len({address for address in ','.join(after.values()).split(',') if connects(address)}), 12
            )

    def test_a_cluster_without_plaintext_can_open_it_later(self):
        with Server('--preset', 'single', '--listeners', 'tls', '--data-dir', self.data) as server:
            server.ctl('cluster', 'listeners', 'plaintext,tls')
            self.assertTrue(connects(self.listeners()['plaintext']))

    def test_each_broker_has_its_own_exporters(self):
        with Server('--preset', 'ha') as server:
            server.ctl('metrics', 'open')
            targets = set(re.findall(r'targets: \["(.*)"', server.ctl('metrics', 'export', 'prometheus')))
            self.assertEqual(len(targets), 6)
            for target in targets:
                until(lambda: page(f'http://{target}/metrics'), target)

    def test_msk_lists_each_node_with_its_port(self):
        with aws.Account(f'{self.data}/account') as account:
            arn = account.create('shared', Provisioned=aws.provisioned(**aws.PLAIN))
            nodes = account.kafka.list_nodes(ClusterArn=arn)['NodeInfoList']
            listed = [node['BrokerNodeInfo']['Endpoints'][0] for node in nodes if 'BrokerNodeInfo' in node]
            self.assertCountEqual(listed, account.brokers(arn).split(','))

    def test_faults_and_network_rules_apply_as_on_separate_addresses(self):
        with Server('--preset', 'ha', '--schema-registry') as server:
            server.ctl('cluster', 'firewall', 'set', '127.0.0.0/8:8081-9092')
            self.assertEqual(json.loads(page(server.ready['schema_registry'] + '/subjects')), [])
            subprocess.run(
                ['kcat', '-L', '-m', '30', '-b', server.bootstrap], capture_output=True, check=True
            )

            in_az_b = server.bootstrap.split(',')[1]
            server.ctl('fault', 'az', 'cut', 'b')
            until(lambda: not connects(in_az_b, seconds=0.5), 'connection attempts are dropped')
            server.ctl('fault', 'heal')
            self.assertTrue(connects(in_az_b))

    @needs_root
    def test_as_root_the_services_run_on_a_machine_with_one_loopback_address(self):
        self.assertEqual(socket.if_nameindex(), [(1, 'lo')], 'use tests/isolate')
        subprocess.check_call('ip route delete table local 127.0.0.0/8'.split())
        streaming_sql.install()

        with ConnectServer('--sql', '--schema-registry', '--preset', 'single') as server:
            self.assertEqual(server.rest('GET', '/connectors'), [])
            self.assertEqual(json.loads(page(server.ready['schema_registry'] + '/subjects')), [])
            server.ctl('topic', 'create', 'orders')
            self.assertIn('orders', server.ctl('sql', '-e', 'SHOW TOPICS'))


if __name__ == '__main__':
    unittest.main(warnings='ignore')
