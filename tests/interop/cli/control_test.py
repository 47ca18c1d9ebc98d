"""Tests the control socket of a running cluster and the `ripariumctl --data-dir DIR` commands that use it."""

import json
import os
import pathlib
import socket
import stat
import subprocess
import threading
import unittest

from confluent_kafka.admin import NewTopic

from harness.clients import admin, create_topic
from harness.control import ctl, status
from harness.server import CTL, Folder, Server


class Control(unittest.TestCase):
    def setUp(self):
        folder = Folder()
        self.addCleanup(folder.__exit__)
        self.folder = folder.path

    def exchange(self, request):
        """Returns what the socket sends before it closes the connection."""
        with socket.socket(socket.AF_UNIX) as connection, connection.makefile('rb') as response:
            connection.settimeout(20)
            connection.connect(os.path.join(self.folder, 'control.sock'))
            connection.sendall(request)
            try:
                return response.read()
            except ConnectionResetError:
                return b''

    def test_the_socket_is_private_and_is_removed_on_exit(self):
        path = pathlib.Path(self.folder, 'control.sock')
        with Server('--preset', 'single', '--data-dir', self.folder):
            self.assertEqual(stat.S_IMODE(path.stat().st_mode), 0o600)
            self.assertEqual(status(self.folder)['cluster']['state'], 'running')
        self.assertFalse(path.exists())
        code, _, error = ctl(self.folder, 'status')
        self.assertEqual(code, 1)
        self.assertIn('No cluster is running', error)

    def test_a_cluster_is_found_by_its_document_or_the_documents_folder(self):
        data = pathlib.Path(self.folder, 'shop.data')
        data.mkdir()
        with Server('--preset', 'single', '--data-dir', str(data)):
            for named in (self.folder, str(pathlib.Path(self.folder, 'shop.riparium')), str(data)):
                self.assertEqual(status(named)['cluster']['state'], 'running', named)
            pathlib.Path(self.folder, 'other.data').mkdir()
            self.assertEqual(ctl(self.folder, 'status')[0], 1)  # The folder is ambiguous.

    def test_the_socket_of_a_killed_process_is_replaced(self):
        running = Server('--preset', 'single', '--data-dir', self.folder).start()
        running.kill()
        self.assertTrue(pathlib.Path(self.folder, 'control.sock').exists())
        self.assertEqual(ctl(self.folder, 'status')[0], 1)
        with Server('--preset', 'single', '--data-dir', self.folder):
            self.assertEqual(ctl(self.folder, 'status')[0], 0)

    def test_a_folder_with_a_very_long_path_has_its_socket_too(self):
        folder = os.path.join(self.folder, *['a-rather-long-name'] * 8)
        with Server('--preset', 'single', '--data-dir', folder):
            self.assertEqual(len(status(folder)['brokers']), 1)

    def test_garbage_gets_an_error_and_the_cluster_keeps_running(self):
        with Server('--preset', 'single', '--data-dir', self.folder):
            for line in (
                b'garbage\n',
                b'[]\n',
                b'{"id":7}\n',
                b'{"command":"fault broker kill","args":{"id":1}}\n',
                b'\xff\xfe{}\n',
            ):
                self.assertIn("accepts only 'attach'", json.loads(self.exchange(line))['message'])
            self.assertEqual(self.exchange(b'x' * 20000), b'')
            self.assertEqual(status(self.folder)['brokers_online'], 1)

    def test_stopping_and_starting_a_broker_emits_events(self):
        with Server('--preset', 'ha', '--data-dir', self.folder):
            follower = subprocess.Popen(
                [CTL, '--data-dir', self.folder, 'cluster', 'events', '--follow'], stdout=subprocess.PIPE
            )
            self.addCleanup(follower.stdout.close)

            events = []
            reader = threading.Thread(
                target=lambda: events.extend(json.loads(line) for line in follower.stdout)
            )
            reader.start()

            self.assertEqual(ctl(self.folder, 'fault', 'broker', 'stop', '2')[0], 0)
            rows = status(self.folder)
            self.assertEqual([row['state'] for row in rows['brokers']], ['online', 'offline', 'online'])
            self.assertEqual([fault['kind'] for fault in rows['faults']], ['node_stopped'])

            code, _, error = ctl(self.folder, 'fault', 'broker', 'stop', '2')
            self.assertEqual(code, 1)
            self.assertIn('Broker 2 is not running', error)

            self.assertEqual(ctl(self.folder, 'fault', 'broker', 'start', '2')[0], 0)
            rows = status(self.folder)
            self.assertEqual([row['state'] for row in rows['brokers']], ['online'] * 3)
            self.assertEqual(rows['faults'], [])

        self.assertEqual(follower.wait(20), 0)
        reader.join(20)
        faults = [event['event'] for event in events if event['event'].startswith('fault')]
        self.assertEqual(faults, ['fault_started', 'fault_lifted'])

    def test_replicas_have_moved_when_reassign_and_remove_return(self):
        with Server('--preset', 'ha6', '--data-dir', self.folder) as server:
            client = admin(server)
            client.create_topics([NewTopic('orders', 6, replication_factor=3)])['orders'].result(30)

            def partition():
                rows = json.loads(ctl(self.folder, 'status', '-o', 'json', '--partitions')[1])[
                    'partition_details'
                ]
                return next(row for row in rows if row['partition'] == 0)

            def replica_counts():
                return {row['id']: row['replicas'] for row in status(self.folder)['brokers']}

            original = partition()['replicas']
            unused = [(broker + 2) % 6 + 1 for broker in original[1:]]  # The other brokers of their AZs.
            goal = unused[:2] + original[:1]
            before = replica_counts()
            args = ('reassign', 'orders', '0', ','.join(map(str, goal)))
            self.assertEqual(ctl(self.folder, *args)[:2], (0, ''))
            row, now = partition(), replica_counts()
            self.assertEqual((row['replicas'], sorted(row['isr'])), (goal, sorted(goal)))
            self.assertEqual(row.get('adding', []) + row.get('removing', []), [])
            self.assertEqual(
                {broker: now[broker] - before[broker] for broker in unused[:2] + original[1:]},
                {unused[0]: 1, unused[1]: 1, original[1]: -1, original[2]: -1},
            )
            self.assertEqual(ctl(self.folder, 'broker', 'delete', str(goal[0]), '--yes')[:2], (0, ''))
            self.assertNotIn(goal[0], replica_counts())
            self.assertEqual(sum(replica_counts().values()), 18)
            self.assertEqual(status(self.folder)['partitions']['under_replicated'], 0)

    def test_a_new_broker_has_no_setting_of_a_removed_one(self):
        with Folder() as data, Server('--data-dir', data, '--preset', 'single'):
            for args in (
                'broker create a',
                'config set broker 2 message.max.bytes=777',
                'broker delete 2 --yes',
                'broker create a',
            ):
                self.assertEqual(ctl(data, *args.split())[0], 0, args)
            self.assertIn('1048588', ctl(data, 'config', 'describe', 'broker', '2', 'message.max.bytes')[1])

    def test_usage_errors_exit_with_code_2(self):
        for args in (
            ['broker'],
            ['fault', 'broker', 'kill'],
            ['dance'],
            ['fault', 'link', 'set', 'a'],
            ['status', '--nonsense'],
            ['fault', 'link', 'set', 'a', 'b', '--latency', 'long'],
        ):
            code, _, error = ctl(self.folder, *args)
            self.assertEqual(code, 2, args)
            self.assertIn('ripariumctl: ', error)

    def test_out_of_range_values_are_reported_as_typed(self):
        for args, message in (
            ('fault link set a c --loss 200%', '--loss must be between 0% and 100%, not 200%.'),
            ('fault link set a c --latency 2min', '--latency must be between 0ms and 1min, not 2min.'),
            ('broker create a --storage-gib 0', '--storage-gib must be between 1 GiB and 16384 GiB, not 0.'),
            ('fault disk slow 1 --delay 0ms', '--delay must be between 1ms and 1min, not 0ms.'),
            ('cluster maintenance --hold 90min', '--hold must be between 0ms and 60min, not 90min.'),
            (
                'reassign lst',
                'reassign requires TOPIC PARTITION ID,ID,ID, or a subcommand: plan, execute, list, pause, '
                'resume, cancel, revert, dismiss.',
            ),
            ('fault broker kill 1.5', 'fault broker kill requires the number of a node.'),
            ('fault link set a', 'fault link set requires two AZs, e.g. a b.'),
        ):
            code, _, error = ctl(self.folder, *args.split())
            self.assertEqual((code, error.splitlines()[0]), (2, 'ripariumctl: ' + message), args)

    def test_status_is_human_readable_and_lists_partitions_worst_first(self):
        with Server('--preset', 'ha', '--data-dir', self.folder) as server:
            create_topic(server, 'orders')
            self.assertIn('1 topic, 1 partition: 0 offline', ctl(self.folder, 'status')[1])

            create_topic(server, 'payments', 6)
            for args in (
                'fault disk full 3',
                'fault link set a c --loss 5% --latency 20ms',
                'fault power-loss b --yes',
            ):
                self.assertEqual(ctl(self.folder, *args.split())[0], 0, args)

            text = ctl(self.folder, 'status', '--partitions')[1]
            self.assertIn('Broker 2 lost power\n', text)
            self.assertIn('Disk of Broker 3 is full\n', text)
            self.assertIn('Link AZ a → AZ c: +20 ms · 5 % loss\n', text)
            self.assertNotRegex(text.replace(self.folder, ''), '[a-z]_[a-z]')

            table = text[text.index('PARTITION') :].splitlines()[1:8]
            self.assertEqual(
                sorted(line.split()[0] for line in table),
                ['orders-0'] + [f'payments-{number}' for number in range(6)],
            )
            offline = ['offline' in line for line in table]
            self.assertEqual(offline, sorted(offline, reverse=True))
            self.assertIn(True, offline)
            self.assertIn(False, offline)

    def test_help_names_the_commands(self):
        code, out, _ = ctl(self.folder, 'fault', 'az', '--help')
        self.assertEqual(code, 0)
        self.assertIn('fault az cut|heal', out)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
