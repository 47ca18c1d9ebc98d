"""Large libraries are loaded only when their feature is used, and a missing one fails only that feature
(decision 0001).
"""

import os
import pathlib
import subprocess
import unittest
from unittest import mock

from harness import aws
from harness.server import BIN, CTL, Folder, Server, run_cli

LIBRARIES = [
    pathlib.Path(line).name for line in (BIN.parent / 'optional-libraries.txt').read_text().splitlines()
]


def loaded_by(server):
    maps = pathlib.Path(f'/proc/{server.pid}/maps').read_text()
    return [name for name in LIBRARIES if f'/{name}' in maps]


class Installed(unittest.TestCase):
    def test_an_idle_cluster_has_loaded_none(self):
        self.assertEqual(
            [name.partition('.')[0] for name in LIBRARIES],
            ['libarchive', 'libcurl', 'librdkafka', 'libreadline'],
        )
        with Folder() as folder, Server('--preset', 'ha', '--data-dir', folder) as server:
            server.ctl('topic', 'create', 'orders')
            server.ctl('status')
            self.assertEqual(loaded_by(server), [])


class Missing(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(Folder()))
        for name in LIBRARIES:  # The loader finds these empty files first, and gives up.
            (self.folder / name).touch()
        self.enterContext(mock.patch.dict(os.environ, LD_LIBRARY_PATH=str(self.folder)))
        self.data = str(self.folder / 'data')

    def test_commands_name_the_package(self):
        with Server('--preset', 'single', '--data-dir', self.data) as server:
            server.ctl('topic', 'create', 'orders')
            done = run_cli('workload', 'run', 'orders', '--duration', '1s', '-d', self.data, code=1)
            self.assertIn('Install the package librdkafka1', done.stdout + done.stderr)

            done = run_cli(
                'schema',
                'list',
                '-b',
                server.bootstrap,
                '--schema-registry-url',
                'http://127.0.0.1:1',
                code=None,
            )
            self.assertIn('Install the package libcurl4', done.stderr)

            terminal, other = os.openpty()
            self.addCleanup(os.close, terminal)
            self.addCleanup(os.close, other)

            shell = subprocess.run(
                [CTL, 'sql', '-d', self.data],
                stdin=other,
                stdout=other,
                stderr=other,
                timeout=60,
                check=False,
            )
            self.assertEqual(shell.returncode, 1)
            self.assertIn(b'Install the package libreadline8', os.read(terminal, 4096))

    def test_a_server_survives_and_needs_no_restart_after_the_installation(self):
        with aws.Account(self.data, '--upstream', 'http://127.0.0.1:1') as account:
            forward = account.client('s3').list_buckets
            self.assertRaisesRegex(Exception, 'Install the package libcurl4', forward)
            (self.folder / 'libcurl.so.4').unlink()
            self.assertRaisesRegex(Exception, '127.0.0.1:1 could not be called', forward)
            self.assertEqual(loaded_by(account), ['libcurl.so.4'])


if __name__ == '__main__':
    unittest.main()
