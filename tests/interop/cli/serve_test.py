"""Tests `ripariumctl serve`: it prints one line of JSON, shuts down cleanly, and changes nothing when it
refuses to start.
"""

import json
import os
import pathlib
import shutil
import signal
import socket
import subprocess
import tempfile
import unittest

from harness import clients
from harness.control import status
from harness.refusals import refused, snapshot
from harness.root import needs_root
from harness.server import CTL, Folder, Server, temporary_state_dir

RECORDS = [(b'k%d' % number, b'v', []) for number in range(100)]


class Serve(unittest.TestCase):
    def setUp(self):
        folder = Folder()
        self.addCleanup(folder.__exit__)
        self.folder = folder.path

    def test_each_preset_is_ready_with_its_brokers(self):
        for preset, azs, brokers in [('single', 1, 1), ('dev', 1, 3), ('ha', 3, 3), ('ha6', 3, 6)]:
            with self.subTest(preset), Server('--preset', preset) as running:
                ready = running.ready
                self.assertEqual(ready['state'], 'ready')
                self.assertEqual(len({broker['az'] for broker in ready['brokers']}), azs)
                self.assertEqual(len({broker['id'] for broker in ready['brokers']}), brokers)
                self.assertEqual(
                    ready['bootstrap'].split(','), [broker['address'] for broker in ready['brokers']]
                )
                topic = clients.create_topic(running, 'ready', brokers)
                clients.Confluent.produce(running, topic, RECORDS, partition=brokers - 1)

    def test_stdout_is_one_line_and_termination_signals_stop_cleanly(self):
        for with_signal in (signal.SIGTERM, signal.SIGINT, signal.SIGHUP):
            running = Server('--preset', 'single', '--data-dir', self.folder).start()
            self.assertEqual(running.stop(with_signal), 0)
            self.assertEqual(running.stdout, b'')
            self.assertIn(f'{with_signal.name}: stopping the cluster', running.stderr())

    def test_a_crash_is_reported_on_stderr(self):
        environment = dict(os.environ)
        for name in 'ASAN_OPTIONS', 'TSAN_OPTIONS':  # A sanitizer would handle the signal itself.
            environment[name] = environment.get(name, '') + ':handle_segv=0'

        running = Server('--preset', 'single', '--data-dir', self.folder, environment=environment).start()
        self.assertEqual(running.stop(signal.SIGSEGV), -signal.SIGSEGV)
        self.assertIn('ripariumctl: died of SIGSEGV', running.stderr())
        self.assertEqual(Server('--preset', 'single', '--data-dir', self.folder).start().stop(), 0)

    def test_a_temporary_data_dir_is_removed_on_a_clean_end(self):
        with tempfile.TemporaryDirectory() as temporary:
            running = Server('--preset', 'ha', environment={**os.environ, 'TMPDIR': temporary}).start()
            self.assertEqual(len(os.listdir(temporary)), 1)
            self.assertEqual(running.stop(), 0)
            self.assertEqual(os.listdir(temporary), [])

    def test_a_data_dir_keeps_topics_and_records_over_restarts(self):
        with Server('--preset', 'ha', '--data-dir', self.folder) as running:
            clients.create_topic(running, 'kept', 3, retention_ms=-1)
            clients.Confluent.produce(running, 'kept', RECORDS, partition=2)
            identity = running.ready['cluster']
        with Server('--preset', 'ha', '--data-dir', self.folder) as running:
            self.assertEqual(running.ready['cluster'], identity)
            self.assertEqual(clients.Confluent.consume(running, 'kept', 100, partition=2), RECORDS)
            clients.Confluent.produce(running, 'kept', RECORDS, partition=2)
            self.assertEqual(clients.Confluent.consume(running, 'kept', 200, partition=2), RECORDS * 2)

    def test_a_second_server_on_the_same_data_dir_is_refused_and_touches_nothing(self):
        with Server('--preset', 'single', '--data-dir', self.folder) as running:
            clients.create_topic(running, 'mine', 1)
            clients.Confluent.produce(running, 'mine', RECORDS)

            # The first server goes on writing its metrics.
            others = lambda: {
                path: metadata for path, metadata in snapshot(self.folder).items() if '/watch.db' not in path
            }
            before = others()

            error = refused('--preset', 'single', '--data-dir', self.folder)
            self.assertIn(self.folder, error)
            self.assertEqual(others(), before)
            self.assertEqual(clients.Confluent.consume(running, 'mine', 100), RECORDS)

    def test_a_second_cluster_gets_its_own_address_range(self):
        with Server('--preset', 'ha') as first, Server('--preset', 'ha') as second:
            ranges = [running.address()[0].split('.')[1] for running in (first, second)]
            self.assertNotEqual(*ranges)
            for running in (first, second):
                clients.create_topic(running, 'mine', 1)
                clients.Confluent.produce(running, 'mine', RECORDS)

    def test_an_address_in_use_by_another_program_is_skipped(self):
        def first_cluster():
            return Server(
                '--preset', 'single', environment={**os.environ, 'XDG_STATE_HOME': temporary_state_dir()}
            )

        with first_cluster() as running:
            host = running.address()[0]
        with socket.socket() as taken:
            taken.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            taken.bind((host, 9092))
            taken.listen()
            with first_cluster() as running:
                self.assertNotEqual(running.address(), (host, 9092))
                clients.create_topic(running, 'beside', 1)

    def test_a_document_is_served_with_its_azs_brokers_and_settings(self):
        document = pathlib.Path(self.folder, 'shop.riparium')
        document.write_text(
            json.dumps(
                {
                    'version': 1,
                    'name': 'shop',
                    'broker_config': {'num.partitions': '4'},
                    'azs': [
                        {'name': 'a', 'brokers': [{'id': 1, 'storage_gib': 10}]},
                        {'name': 'b', 'brokers': [{'id': 7, 'storage_gib': 10}]},
                    ],
                }
            )
        )
        text = document.read_text()

        with Server(str(document)) as running:
            self.assertEqual(
                [(broker['id'], broker['az']) for broker in running.ready['brokers']], [(1, 'a'), (7, 'b')]
            )
            clients.create_topic(running, 'defaults', -1)
            topics = clients.admin(running).list_topics('defaults', timeout=30).topics
            self.assertEqual(len(topics['defaults'].partitions), 4)
        self.assertEqual(document.read_text(), text)

    def test_a_broken_document_is_named_by_its_path_and_left_alone(self):
        document = pathlib.Path(self.folder, 'shop.riparium')
        az = '{"name": "a", "brokers": [{"id": 1, "storage_gib": 10}]}'

        for text, message in [
            ('{', ''),
            ('[]', ''),
            ('{"version": 999}', 'version'),
            ('{"version": 1, "name": "x", "surprise": 1, "azs": [%s]}' % az, 'surprise'),
            (
                '{"version": 1, "name": "x", "azs": [%s, {"name": "b", "brokers": [{"id": "2"}]}]}' % az,
                'azs[1].brokers[0].id',
            ),
        ]:
            document.write_text(text)
            with self.subTest(text):
                self.assertIn(message, refused(str(document)))
                self.assertEqual(document.read_text(), text)

        self.assertIn('missing.riparium', refused(str(document.with_name('missing.riparium'))))

    def test_an_unwritable_data_dir_is_reported(self):
        blocked = pathlib.Path(self.folder, 'file')
        blocked.write_text('not a folder')
        self.assertIn('file', refused('--preset', 'single', '--data-dir', str(blocked)))
        self.assertEqual(blocked.read_text(), 'not a folder')
        self.assertIn('/proc/riparium', refused('--preset', 'single', '--data-dir', '/proc/riparium'))

    def test_a_corrupt_meta_properties_is_reported_and_left_alone(self):
        with Server('--preset', 'single', '--data-dir', self.folder):
            pass
        meta = next(pathlib.Path(self.folder).glob('*/meta.properties'))
        meta.write_text('version=1\nnode.id=many\n')
        self.assertIn('meta.properties', refused('--preset', 'single', '--data-dir', self.folder))
        self.assertEqual(meta.read_text(), 'version=1\nnode.id=many\n')

    def mount_small_disk(self):
        subprocess.check_call(['mount', '-t', 'tmpfs', '-o', 'size=24m', 'tmpfs', self.folder])
        self.addCleanup(subprocess.run, ['umount', '-l', self.folder], check=True)

    @needs_root
    def test_as_root_a_start_on_a_nearly_full_disk_fails_only_if_it_cannot_store_a_changed_password(self):
        self.mount_small_disk()
        file, filler = (pathlib.Path(self.folder, name) for name in ('a.json', 'filler'))
        users = [
            {'name': f'{number:0200}', 'password_env': 'PASSWORD'} for number in range(140)
        ]  # Their credentials exceed the free space.
        file.write_text(json.dumps({'name': 'a', 'preset': 'single', 'users': users}))

        for _ in range(2):
            with Server(file, environment=os.environ | {'PASSWORD': 'former'}):
                pass
            filler.unlink(missing_ok=True)
            filler.write_bytes(
                bytes(shutil.disk_usage(self.folder).free - 32768)
            )  # Enough to register the broker.

        self.assertIn('Cannot change the password', refused(file, env=os.environ | {'PASSWORD': 'changed'}))

    @needs_root
    def test_as_root_a_start_on_a_full_disk_fails_with_the_cause_and_loses_nothing(self):
        self.mount_small_disk()
        fillers = [pathlib.Path(self.folder, name) for name in ('first', 'second')]
        with Server('--preset', 'ha', '--data-dir', self.folder) as running:
            clients.create_topic(running, 'kept', 1)
            clients.Confluent.produce(running, 'kept', RECORDS)
            fillers[0].write_bytes(bytes(shutil.disk_usage(self.folder).free))

        # After a clean stop, the start would free the little space that it needs.
        fillers[1].write_bytes(bytes(shutil.disk_usage(self.folder).free))
        self.assertRegex(refused('--data-dir', self.folder), 'disk is full.*Free at least')

        for filler in fillers:
            filler.unlink()
        with Server('--data-dir', self.folder) as running:
            self.assertEqual(clients.Confluent.consume(running, 'kept', 100), RECORDS)

    @needs_root
    def test_as_root_a_full_disk_rejects_writes_and_serves_reads(self):
        self.mount_small_disk()
        with Server('--preset', 'single', '--data-dir', self.folder) as running:
            clients.create_topic(running, 'full', 1)
            clients.Confluent.produce(running, 'full', RECORDS)
            big = [(b'k', os.urandom(500_000), [])] * 100
            with self.assertRaises(AssertionError):
                clients.Confluent.produce(running, 'full', big, message_timeout_ms=4000)
            self.assertEqual(status(self.folder)['brokers'][0]['disk'], 'full')
            self.assertEqual(clients.Confluent.consume(running, 'full', 100), RECORDS)

    def test_wrong_arguments_fail_and_help_and_version_succeed(self):
        for arguments in (
            ['serve', '--preset', 'nine'],
            ['serve', '--threads', 'x'],
            ['serve', '--nonsense'],
            ['nonsense'],
        ):
            done = subprocess.run([CTL, *arguments], capture_output=True, timeout=60, check=False)
            self.assertNotEqual(done.returncode, 0, arguments)
            self.assertTrue(done.stderr, arguments)
        for option in ('--help', '--version'):
            done = subprocess.run([CTL, option], capture_output=True, timeout=60, check=True)
            self.assertIn(b'iparium', done.stdout)

    def test_the_number_of_event_loops_is_configurable(self):
        for loops in ('1', '3'):
            with Server('--preset', 'ha', '--threads', loops) as running:
                clients.create_topic(running, 'loops', 3)
                clients.Confluent.produce(running, 'loops', RECORDS, partition=2)
                names = {
                    pathlib.Path(f'/proc/{running.pid}/task/{task}/comm').read_text().strip()
                    for task in os.listdir(f'/proc/{running.pid}/task')
                }
                self.assertEqual(len([name for name in names if name.startswith('loop')]), int(loops), names)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
