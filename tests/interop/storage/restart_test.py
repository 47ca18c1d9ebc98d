"""Checks that a cluster restarts with the same brokers, storage, configs and addresses, also after kill -9
and in any start order.
"""

import json
import os
import pathlib
import shutil
import socket
import subprocess
import unittest

from confluent_kafka import admin as confluent_admin

from harness import clients
from harness.control import await_settled, ctl, status
from harness.refusals import refused, snapshot
from harness.server import CTL, Folder, Server

GIB = 1 << 30
RECORDS = [(b'k%d' % number, b'value %d' % number, []) for number in range(300)]
HA = [{'name': az, 'brokers': [{'id': number + 1, 'storage_gib': 10}]} for number, az in enumerate('abc')]


def alter(running, kind, name, key, value):
    resource = confluent_admin.ConfigResource(kind, name, set_config={key: value})
    client = clients.admin(running)  # The client must stay referenced until the result arrives.
    client.alter_configs([resource])[resource].result(60)


def setting(running, kind, name, key):
    resource = confluent_admin.ConfigResource(kind, name)
    client = clients.admin(running)
    return client.describe_configs([resource])[resource].result(60)[key].value


def addresses(folder):
    return {broker['id']: broker['address'] for broker in status(folder)['brokers']}


class Restart(unittest.TestCase):
    def setUp(self):
        folder = Folder()
        self.addCleanup(folder.__exit__)
        self.folder = folder.path

    def path(self, name):
        return str(pathlib.Path(self.folder, name))

    def document(self, name, **more):
        path = pathlib.Path(self.folder, f'{name}.riparium')
        path.write_text(json.dumps({'version': 1, 'name': name, 'azs': HA, **more}))
        return path

    def change(self, running, data):
        """Produces records, then adds and removes brokers and changes configs."""
        topic = confluent_admin.NewTopic('orders', 6, replication_factor=3)
        client = clients.admin(running)
        client.create_topics([topic])['orders'].result(30)
        clients.Confluent.produce(running, 'orders', RECORDS, acks='all')

        self.assertRegex(ctl(data, 'broker', 'create', 'b', '--storage-gib', '20')[1], r'^broker \d at 127')
        self.assertRegex(ctl(data, 'broker', 'create', 'c', '--storage-gib', '30')[1], r'^broker \d at 127')
        self.assertEqual(ctl(data, 'broker', 'delete', '2', '--yes')[:2], (0, ''))

        alter(running, 'topic', 'orders', 'retention.ms', '123456789')
        alter(running, 'broker', '1', 'log.retention.ms', '987654321')
        alter(running, 'broker', '3', 'log.cleaner.threads', '2')

    def check(self, running, data, before):
        rows = status(data)
        self.assertEqual(
            [(row['id'], row['az'], row['disk_size'] // GIB) for row in rows['brokers']],
            [(1, 'a', 10), (3, 'c', 10), (4, 'b', 20), (5, 'c', 30)],
        )
        self.assertEqual(addresses(data), before)

        await_settled(data)
        described = clients.admin(running).list_topics(timeout=30)
        self.assertEqual(set(described.brokers), {1, 3, 4, 5})
        for partition in described.topics['orders'].partitions.values():
            self.assertNotIn(2, partition.replicas)
            self.assertIn(partition.leader, partition.replicas)

        self.assertEqual(clients.Confluent.consume(running, 'orders', len(RECORDS)), RECORDS)
        self.assertEqual(setting(running, 'topic', 'orders', 'retention.ms'), '123456789')
        self.assertEqual(setting(running, 'broker', '1', 'log.retention.ms'), '987654321')
        self.assertEqual(setting(running, 'broker', '3', 'log.cleaner.threads'), '2')

    def check_restart(self, data, *arguments):
        running = Server(*arguments).start()
        try:
            self.change(running, data)
            before = addresses(data)
        finally:
            running.kill()

        for _ in range(2):  # Once after kill -9 and once after a clean stop.
            with Server(*arguments) as running:
                self.check(running, data, before)
                self.assertNotIn('found', running.ready)

    def test_a_preset_with_a_data_dir_restarts_unchanged(self):
        self.check_restart(self.path('data'), '--preset', 'ha', '--data-dir', self.path('data'))

    def test_a_document_restarts_unchanged_and_records_the_changes(self):
        document = self.document('shop', broker_config={'num.partitions': '4'})
        self.check_restart(self.path('shop.data'), str(document))
        written = json.loads(document.read_text())
        self.assertEqual(
            [[broker['id'] for broker in az['brokers']] for az in written['azs']], [[1], [4], [3, 5]]
        )
        self.assertEqual(written['broker_config'], {'num.partitions': '4'})

    def test_a_folder_is_not_reshaped_by_another_preset_or_document(self):
        data = self.path('data')
        with Server('--preset', 'ha', '--data-dir', data):
            self.assertRegex(ctl(data, 'broker', 'create', 'b')[1], r'^broker \d at 127')
            before = [(row['id'], row['az'], row['address']) for row in status(data)['brokers']]

        kept = snapshot(data)
        for arguments, remedy in (
            (['--preset', 'dev'], 'omit --preset'),
            ([str(self.document('shop'))], 'its own data folder'),
        ):
            error = refused(*arguments, '--data-dir', data)
            self.assertIn('holds the cluster ha, not', error)
            self.assertIn(remedy, error)
            self.assertEqual(snapshot(data), kept)

        error = refused(str(self.document('ha', azs=HA[:2])), '--data-dir', data)
        self.assertIn(f'holds another cluster called ha than {self.path("ha.riparium")} describes', error)
        self.assertIn(f'move the folder next to it: {self.path("ha.data")}', error)
        self.assertEqual(snapshot(data), kept)

        for arguments in ([], ['--preset', 'ha']):
            with Server(*arguments, '--data-dir', data) as running:
                self.assertEqual(
                    [(row['id'], row['az'], row['address']) for row in status(data)['brokers']], before
                )
                self.assertEqual(running.ready['cluster'], 'ha')
                self.assertNotIn('found', running.ready)

    def test_a_resized_disk_keeps_its_size(self):
        document, data = self.document('shop'), self.path('shop.data')
        with Server(str(document)):
            code, _, error = ctl(data, 'broker', 'resize', '2', '--storage-gib', '9')
            self.assertEqual(code, 1)
            self.assertIn('Broker 2 has 10 GiB, and storage can only grow', error)
            self.assertEqual(ctl(data, 'broker', 'resize', '2', '--storage-gib', '40')[:2], (0, ''))
            self.assertEqual([row['disk_size'] // GIB for row in status(data)['brokers']], [10, 40, 10])

        self.assertEqual(
            json.loads(document.read_text())['azs'][1]['brokers'], [{'id': 2, 'storage_gib': 40}]
        )
        with Server(str(document)):
            self.assertEqual([row['disk_size'] // GIB for row in status(data)['brokers']], [10, 40, 10])

    def test_a_kill_while_adding_a_broker_leaves_a_consistent_cluster(self):
        data = self.path('data')
        arguments = ['--preset', 'ha', '--data-dir', data]

        for seen in (
            'nodes.json',
            'broker-{}',
            'broker-{}/meta.properties',
        ):  # Kill after each file that the operation writes.
            running = Server(*arguments).start()
            try:
                known = set(addresses(data))
                new = max(known) + 1
                path = pathlib.Path(data, seen.format(new))
                before = path.read_bytes() if path.is_file() else None

                process = subprocess.Popen(
                    [CTL, '--data-dir', data, 'broker', 'create', 'b'], stderr=subprocess.DEVNULL
                )
                while process.poll() is None and (
                    not path.exists() or (before and path.read_bytes() == before)
                ):
                    os.sched_yield()  # With a pause, the kill would miss the step under test.
            finally:
                running.kill()
            done = process.wait(20) == 0

            with Server(*arguments) as running:
                now = set(addresses(data))
                self.assertLessEqual(known, now)
                self.assertLessEqual(now, known | {new})
                if done:
                    self.assertIn(new, now)
                self.assertEqual(set(clients.admin(running).list_topics(timeout=30).brokers), now)

                self.assertRegex(ctl(data, 'broker', 'create', 'c')[1], r'^broker \d at 127')
                self.assertEqual(len(addresses(data)), len(now) + 1)

    def test_a_document_may_give_its_own_cluster_another_name(self):
        for data in ([], ['--data-dir', self.path('elsewhere')]):
            for name in ('shop', 'store'):
                text = json.dumps({'version': 1, 'name': name, 'azs': HA[:1]})
                pathlib.Path(self.path('own.riparium')).write_text(text)
                with Server(self.path('own.riparium'), *data) as running:
                    self.assertEqual(running.ready['cluster'], name)

    def test_a_read_only_document_does_not_prevent_adding_a_broker(self):
        document = self.document('shop')
        text = document.read_text()

        blocker = pathlib.Path(f'{document}.tmp')  # The new content would be written here first.
        blocker.mkdir()
        (blocker / 'full').touch()

        with Server(str(document)):
            self.assertEqual(ctl(self.path('shop.data'), 'broker', 'create', 'a')[0], 0)
        self.assertEqual(document.read_text(), text)
        with Server(str(document)):
            self.assertEqual(set(addresses(self.path('shop.data'))), {1, 2, 3, 4})

    def test_manual_document_edits_apply_but_remove_no_replicas(self):
        document = self.document('shop')
        data = self.path('shop.data')

        with Server(str(document)) as running:
            topic = confluent_admin.NewTopic('orders', 3, replication_factor=3)
            client = clients.admin(running)
            client.create_topics([topic])['orders'].result(30)
            clients.Confluent.produce(running, 'orders', RECORDS, acks='all')
            before = addresses(data)

        self.document(
            'shop',
            azs=[
                HA[1],
                {'name': 'c', 'brokers': [{'id': 3, 'storage_gib': 50}, {'id': 8, 'storage_gib': 10}]},
            ],
        )
        with Server(str(document)) as running:
            found = ' '.join(running.ready['found'])
            self.assertIn('Broker 1 is no longer in the cluster file', found)
            self.assertIn('Broker 8 is new', found)

            now = addresses(data)
            self.assertEqual({broker: now[broker] for broker in before}, before)
            self.assertEqual(set(now), {1, 2, 3, 8})

            await_settled(data)
            self.assertEqual(clients.Confluent.consume(running, 'orders', len(RECORDS)), RECORDS)

            events = ctl(data, 'cluster', 'events')[1]
            self.assertIn('"startup_finding_reported"', events)

        self.assertEqual(
            {broker['id'] for az in json.loads(document.read_text())['azs'] for broker in az['brokers']},
            {1, 2, 3, 8},
        )

    def test_two_clusters_keep_their_addresses_whichever_starts_first(self):
        one, two = [str(self.document('one'))], ['--preset', 'ha', '--data-dir', self.path('two')]
        with Server(*one) as running:
            first = running.bootstrap
        with Server(*two) as running:  # The first cluster is stopped.
            second = running.bootstrap
        self.assertEqual(set(first.split(',')) & set(second.split(',')), set())
        for order in ([(one, first), (two, second)], [(two, second), (one, first)]):
            with Server(*order[0][0]) as running, Server(*order[1][0]) as other:
                self.assertEqual([running.bootstrap, other.bootstrap], [order[0][1], order[1][1]])

    def test_an_address_taken_by_another_program_is_an_error_with_a_remedy(self):
        arguments = ['--preset', 'single', '--data-dir', self.path('data')]
        with Server(*arguments) as running:
            host, port = running.address()

        with socket.socket() as taken:
            taken.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            taken.bind((host, port))
            taken.listen()

            refused = subprocess.run([CTL, 'serve', *arguments], capture_output=True, timeout=30, check=False)
            self.assertEqual(refused.returncode, 1)
            self.assertIn(f'{host}:{port}', refused.stderr.decode())
            self.assertIn('--new-addresses', refused.stderr.decode())

            with Server(*arguments, '--new-addresses') as running:
                moved = running.address()
            self.assertNotEqual(moved, (host, port))

        with Server(*arguments) as running:
            self.assertEqual(running.address(), moved)

    def test_a_copied_cluster_gets_new_addresses_and_reports_it(self):
        with Server('--preset', 'single', '--data-dir', self.path('data')) as running:
            original = running.address()
        shutil.copytree(self.path('data'), self.path('copy'))
        with Server('--preset', 'single', '--data-dir', self.path('copy')) as running:
            self.assertNotEqual(running.address(), original)
            self.assertIn('belong to another cluster', ' '.join(running.ready['found']))


if __name__ == '__main__':
    unittest.main(warnings='ignore')
