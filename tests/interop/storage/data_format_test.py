"""Checks that every way of opening a folder of a newer format version refuses it, and leaves it untouched."""

import json
import os
import pathlib
import unittest

from harness.server import Folder, Server, run_cli

FOLDER_VERSION, ACCOUNT_VERSION = 2, 6
NEWER = 'written by a newer Riparium (format version 99'


class NewerFormat(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(Folder()))
        self.document, self.data = self.folder / 'shop.yaml', self.folder / 'shop.data'

    def create_cluster(self):
        self.document.write_text('name: shop\npreset: single\n')
        with Server(str(self.document)):
            pass
        for lock in list(self.data.rglob('.lock')):
            lock.unlink()
        self.data.chmod(0o755)

    def snapshot(self):
        return {
            path: (path.stat().st_ctime_ns, path.is_file() and path.read_bytes())
            for path in self.folder.rglob('*')
        }

    def assert_refused(self, *words, **options):
        with self.subTest(words):
            before = self.snapshot()
            done = run_cli(*words, code=None, **options)
            self.assertNotEqual(done.returncode, 0)
            self.assertEqual(done.stderr.count(NEWER), 1, done.stderr)
            self.assertEqual(self.snapshot(), before)

    def test_no_command_uses_the_folder(self):
        self.create_cluster()
        (self.data / 'nodes.json').write_text('{"version": 99, "nodes": "in another form"}')

        for line in (
            'serve',
            'serve --preset single',
            'status',
            'cluster events',
            'alarm list',
            'certificate list',
            'cluster key list',
        ):
            self.assert_refused(*line.split(), '--data-dir', self.data)
        self.assert_refused('alarm', 'list', '--data-dir', 'shop.data')  # Its name in `cluster list`.
        self.assert_refused('cluster', 'events', env={**os.environ, 'RIPARIUM_DATA_DIR': str(self.data)})
        self.assert_refused('serve', self.document, '--master-key', self.folder / 'master.key')
        self.assert_refused('cluster', 'delete', self.data, '--yes')
        self.assert_refused('cluster', 'clone', '--from', self.data, self.folder / 'clone.yaml')

    def test_each_file_with_a_version_counts(self):
        self.create_cluster()
        contents = {
            name: '{"version": 99}'
            for name in ('losses.json', 'events.jsonl', 'security/keyring.json', 'aws/account.json')
        }
        contents['nodes.json'] = json.dumps({'version': FOLDER_VERSION, 'layout': {'version': 99}})
        contents['broker-1/meta.properties'] = 'version=99'
        contents['controller-101/__cluster_metadata-0/quorum-state'] = '{"data_version": 99}'

        for name, content in contents.items():
            file = self.data / name
            file.parent.mkdir(exist_ok=True)
            file.write_text(content)
            self.assert_refused('serve', self.document)
            file.unlink()

    def test_an_account_is_refused_for_its_own_version_or_that_of_a_cluster(self):
        account = self.folder / 'account'
        (account / 'clusters/shop.data').mkdir(parents=True)
        for of_account, of_cluster in (99, FOLDER_VERSION), (ACCOUNT_VERSION, 99):
            (account / 'account.json').write_text(f'{{"version": {of_account}}}')
            (account / 'clusters/shop.data/nodes.json').write_text(f'{{"version": {of_cluster}}}')
            self.assert_refused('aws', 'serve', '--data-dir', account)


if __name__ == '__main__':
    unittest.main()
