"""Tests encryption at rest: no plaintext is on disk, a restart needs the master key, and the cluster can be
exported to Apache Kafka.
"""

import contextlib
import json
import os
import pathlib
import subprocess
import unittest

from harness import clients, server

TOPIC = 'secret-orders'
RECORDS = [b'a very secret order %d' % number for number in range(500)]


def files_with(folder, text):
    return [
        str(path) for path in pathlib.Path(folder).rglob('*') if path.is_file() and text in path.read_bytes()
    ]


class Encryption(unittest.TestCase):
    def setUp(self):
        folder = server.Folder()
        self.addCleanup(folder.__exit__)
        self.data, self.key = f'{folder.path}/data', f'{folder.path}/master.key'

    def ctl(self, *args, expect=0):
        return server.ripariumctl(*args, '--data-dir', self.data, code=expect)

    def serve(self, *args):
        return server.Server('--data-dir', self.data, *args)

    def read(self, running):
        done = subprocess.run(
            [server.CTL, 'consume', TOPIC, '--bootstrap-server', running.bootstrap],
            capture_output=True,
            timeout=60,
        )
        return done.stdout.splitlines()

    def test_the_lifecycle_of_an_encrypted_cluster(self):
        with self.serve('--preset', 'dev', '--master-key', self.key) as running:
            clients.create_topic(running, TOPIC)
            clients.Confluent.produce(running, TOPIC, [(b'k', value, []) for value in RECORDS], partition=0)
            self.assertEqual(self.read(running), RECORDS)
        self.assertEqual(files_with(self.data, b'very secret'), [])
        self.assertEqual(
            [path for path in files_with(self.data, TOPIC.encode()) if '__cluster_metadata' in path], []
        )
        self.assertEqual(os.stat(self.key).st_mode & 0o077, 0)

        # With a missing or wrong key, the cluster does not start and no file changes.
        self.assertIn('--master-key', self.refused())
        other = self.key + '.other'
        pathlib.Path(other).write_text('7' * 64 + '\n')
        self.assertIn('Others may read', self.refused('--master-key', other))
        os.chmod(other, 0o600)
        self.assertIn('does not match the keyring', self.refused('--master-key', other))
        self.assertIn('is missing', self.refused('--master-key', self.key + '.gone'))

        # Rotate the key. All records must survive kill -9.
        self.ctl('cluster', 'key', 'rotate', '--master-key', self.key)
        running = self.serve('--master-key', self.key).start()
        self.addCleanup(running.kill)
        self.assertEqual(self.read(running), RECORDS)
        clients.Confluent.produce(running, TOPIC, [(b'k', b'one more', [])], partition=0)
        running.kill()
        with self.serve('--master-key', self.key) as running:
            self.assertEqual(self.read(running), [*RECORDS, b'one more'])
        self.assertEqual(
            [
                key['state']
                for key in json.loads(
                    self.ctl('cluster', 'key', 'list', '-o', 'json', '--master-key', self.key)
                )
            ],
            ['reads', 'in use'],
        )

        self.ctl('cluster', 'key', 'disable', '1', '--master-key', self.key)
        self.ctl('cluster', 'decrypt', '--master-key', self.key, '--yes', expect=1)
        self.assertTrue(json.loads(pathlib.Path(self.data, 'security/keyring.json').read_text())['enforced'])
        self.ctl('cluster', 'key', 'enable', '1', '--master-key', self.key)
        self.assertIn('ripariumctl cluster decrypt', self.ctl('cluster', 'export-kafka', expect=1))
        self.ctl('cluster', 'decrypt', '--master-key', self.key, '--yes')
        self.assertNotEqual(files_with(self.data, b'very secret'), [])
        self.ctl('cluster', 'export-kafka')
        with self.serve() as running:
            self.assertEqual(self.read(running), [*RECORDS, b'one more'])

    def test_existing_and_appended_records_are_encrypted_when_encryption_is_enabled(self):
        with self.serve('--preset', 'single') as running:
            clients.create_topic(running, TOPIC)
            clients.Confluent.produce(running, TOPIC, [(b'k', RECORDS[0], [])])
        self.assertIn(
            'is inside the data folder', self.refused('--master-key', f'{self.data}/broker-1/master.key')
        )
        with self.serve('--master-key', self.key) as running:
            clients.Confluent.produce(running, TOPIC, [(b'k', RECORDS[1], [])])
            self.assertEqual(self.read(running), RECORDS[:2])
        self.assertEqual(files_with(self.data, b'very secret'), [])

    def test_a_new_key_may_be_named_without_a_folder(self):
        with (
            contextlib.chdir(os.path.dirname(self.key)),
            self.serve('--preset', 'single', '--master-key', 'master.key'),
        ):
            self.assertTrue(os.path.exists(self.key))

    def refused(self, *args):
        done = subprocess.run(
            [server.CTL, 'serve', '--data-dir', self.data, *args], capture_output=True, text=True, timeout=60
        )
        self.assertEqual(done.returncode, 1, done.stderr)
        return done.stderr


if __name__ == '__main__':
    unittest.main(warnings='ignore')
