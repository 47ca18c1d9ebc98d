"""Snapshots of a local cluster: what a restore brings back, and what an exported file may contain."""

import hashlib
import io
import itertools
import json
import pathlib
import shutil
import tarfile
import threading
import unittest

import confluent_kafka
import lz4.frame

from harness import transactions
from harness.server import CTL, ROOT, Folder, Server, ripariumctl
from harness.waiting import attempts, until, until_equal

SAVED = ROOT / 'tests/data/snapshots/1.riparium-snapshot'
PARTITIONS = 3


def digests(folder):
    return {path: hashlib.sha256(path.read_bytes()).digest() for path in folder.rglob('*') if path.is_file()}


def unpacked(file):
    with lz4.frame.open(file) as plain, tarfile.open(fileobj=plain, mode='r|') as archive:
        return {entry.name: archive.extractfile(entry).read() for entry in archive}


class Ledger(threading.Thread):
    """Transaction N writes N to every partition, and commits the offset N + 1 for a group."""

    def __init__(self, server):
        super().__init__(daemon=True)
        self.producer = transactions.producer(server, 'ledger')
        self.reader = confluent_kafka.Consumer(
            {'bootstrap.servers': server.bootstrap, 'group.id': 'audit', 'log_level': 0}
        )
        self.committed, self.ending = 0, threading.Event()

    def run(self):
        group = self.reader.consumer_group_metadata()
        for attempt in itertools.takewhile(lambda _: not self.ending.is_set(), itertools.count()):
            aborts = attempt % 4 == 3
            self.producer.begin_transaction()
            for partition in range(PARTITIONS):
                self.producer.produce('ledger', 'aborted' if aborts else str(self.committed), None, partition)

            if aborts:
                self.producer.flush(60)
                self.producer.abort_transaction(60)
                continue
            offset = confluent_kafka.TopicPartition('ledger', 0, self.committed + 1)
            self.producer.send_offsets_to_transaction([offset], group, 60)
            self.producer.commit_transaction(60)
            self.committed += 1

    def advance(self):
        wanted = self.committed + 3
        until(lambda: self.committed >= wanted, 'transactions are committed')

    def stored_offset(self):
        """A restore can move the coordinator, and librdkafka leaves that retry to its caller."""
        for _ in attempts('the coordinator answers'):
            try:
                return self.reader.committed([confluent_kafka.TopicPartition('ledger', 0)], 60)[0].offset
            except confluent_kafka.KafkaException as error:
                if error.args[0].code() != confluent_kafka.KafkaError.NOT_COORDINATOR:
                    raise
        return None


class Snapshots(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(Folder()))
        self.data = self.folder / 'shop.data'
        self.file = self.folder / 'shop.riparium-snapshot'

    def serve(self, preset='single', *options):
        return self.enterContext(Server('--preset', preset, '--data-dir', self.data, *options))

    def snapshot(self, *words, code=0):
        return ripariumctl('cluster', 'snapshot', *words, '--data-dir', self.data, code=code)

    def names(self):
        return [snapshot['name'] for snapshot in json.loads(self.snapshot('list', '-o', 'json'))]

    def export_orders(self, *options):
        server = self.serve('single', *options)
        server.ctl('topic', 'create', 'orders:1')
        server.ctl('produce', 'orders', stdin='first-order\nsecond-order\n')
        self.snapshot('create', 'good')
        self.snapshot('export', 'good', self.file)
        return server

    def test_each_snapshot_under_transactions_and_faults_is_a_state_that_existed(self):
        server = self.serve('ha')
        server.ctl('topic', 'create', f'ledger:{PARTITIONS}')
        ledger = Ledger(server)
        ledger.start()

        bounds = {}
        for name, fault in {'calm': (), 'dead': ('broker', 'kill', '2'), 'healed': ('heal',)}.items():
            ledger.advance()
            if fault:
                server.ctl('fault', *fault)
            acknowledged = ledger.committed
            self.snapshot('create', name)
            bounds[name] = range(acknowledged, ledger.committed + 2)
        ledger.ending.set()
        ledger.join()

        for name, possible in bounds.items():
            with self.subTest(name):
                self.snapshot('restore', name, '--yes')
                transactions.producer(server, 'ledger')  # It ends the transaction that was open.
                count = ledger.stored_offset()
                self.assertIn(count, possible)

                expected = [str(number).encode() for number in range(count)]
                for partition in range(PARTITIONS):
                    until_equal(lambda at=partition: transactions.read(server, 'ledger', at, 10**6), expected)
                server.ctl('status', '--wait')
        self.assertNotIn('lost', server.ctl('status'))

    def test_a_restore_brings_everything_back_and_can_be_undone(self):
        server = self.serve('dev')
        server.ctl('topic', 'create', 'orders:1')
        server.ctl('produce', 'orders', stdin='a\nb\n')
        server.ctl('consume', 'orders', '--group', 'billing', '--max-messages', '1')
        self.snapshot('create', 'good')
        kept = digests(self.data / 'cluster-snapshots/good')

        server.ctl('produce', 'orders', stdin='c\n')
        server.ctl('group', 'reset', 'billing', '--to-latest', '--yes')
        server.ctl('topic', 'create', 'later')
        server.ctl('broker', 'create', 'a')
        self.snapshot('restore', 'good', '--yes')

        self.assertEqual(server.ctl('consume', 'orders'), 'a\nb\n')
        self.assertEqual(server.ctl('consume', 'orders', '--group', 'billing'), 'b\n')
        status = json.loads(server.ctl('status', '-o', 'json'))
        self.assertEqual(','.join(broker['address'] for broker in status['brokers']), server.bootstrap)
        self.assertNotIn('later', server.ctl('topic', 'list'))
        self.assertNotIn('later', server.ctl('status', '--partitions'))

        server.ctl('produce', 'orders', stdin='d\n')
        self.snapshot('restore', 'before-restore-1', '--yes')
        self.assertEqual(server.ctl('consume', 'orders'), 'a\nb\nc\n')
        self.assertEqual(self.names(), ['good', 'before-restore-1', 'before-restore-2'])

        server.ctl('topic', 'delete', 'orders', '--yes')
        self.assertEqual(digests(self.data / 'cluster-snapshots/good'), kept)

    def test_a_temporary_cluster_is_restored_without_reporting_a_loss(self):
        with Server('--preset', 'single') as server:
            server.ctl('topic', 'create', 'orders:1')
            server.ctl('cluster', 'snapshot', 'create', 'empty')
            server.ctl('produce', 'orders', stdin='later\n')
            server.ctl('cluster', 'snapshot', 'restore', 'empty', '--yes')
            self.assertEqual(server.ctl('consume', 'orders'), '')
            self.assertNotIn('were lost', server.ctl('status'))
            self.assertNotIn('records_lost', server.ctl('cluster', 'events'))

    def test_a_restore_does_not_ask_to_restart_a_load_generator(self):
        server = self.export_orders()
        server.ctl('workload', 'produce', 'orders', '--name', 'steady')
        until(lambda: 'steady' in server.ctl('client', 'list'), 'the generator is connected')
        self.assertNotIn('steady', self.snapshot('restore', 'good', code=1))

    def test_a_restore_does_not_apply_the_cluster_file_again(self):
        document = self.folder / 'shop.yaml'
        document.write_text('name: shop\npreset: single\ntopics:\n  - name: declared\n    partitions: 1\n')
        with Server(document, '--data-dir', self.data) as server:
            server.ctl('topic', 'delete', 'declared', '--yes')
            self.snapshot('create', 'without')
            self.snapshot('restore', 'without', '--yes')
            self.assertNotIn('declared', server.ctl('topic', 'list'))

    def test_a_swap_of_segments_that_was_not_committed_is_discarded(self):
        self.export_orders().stop()
        partition = self.data / 'broker-1/orders-0'
        (partition / f'{0:020}.index.swap').write_bytes(b'of the new segment')
        (partition / f'{0:020}.log.cleaned').write_bytes(b'the new segment')
        self.snapshot('create', 'swapping')
        self.snapshot('restore', 'swapping', '--yes')

        with Server('--data-dir', self.data):
            self.assertNotIn(b'of the new segment', [file.read_bytes() for file in partition.iterdir()])

    def test_a_file_is_not_opened_in_a_folder_with_other_files(self):
        notes = self.data / 'broker-1/notes.txt'
        notes.parent.mkdir(parents=True)
        notes.write_text('mine')
        self.assertIn(
            'empty folder', ripariumctl('serve', '--snapshot', SAVED, '--data-dir', self.data, code=1)
        )
        self.assertEqual(sorted(self.data.rglob('*')), [notes.parent, notes])

    def test_truncation_compaction_and_retention_never_alter_a_snapshot(self):
        server = self.serve('ha')
        server.ctl('topic', 'create', 'orders:1', '--config', 'cleanup.policy=compact,delete')
        lines = ''.join(f'key:{number}\n' for number in range(50))
        server.ctl('produce', 'orders', '--key-separator', ':', stdin=lines)
        self.snapshot('create', 'full')
        kept = digests(self.data / 'cluster-snapshots/full')

        # A power cut truncates the segments to what was synced.
        server.ctl('fault', 'power-loss', 'b', '--yes')
        server.ctl('fault', 'heal')
        server.ctl('produce', 'orders', '--key-separator', ':', stdin='key:last\n')
        server.ctl('topic', 'clean', 'orders')
        self.assertEqual(server.ctl('consume', 'orders'), 'last\n')
        server.ctl('topic', 'delete-records', 'orders', '-p', '0', '--offset', 'end', '--yes')
        server.ctl('topic', 'clean', 'orders')

        self.assertEqual(digests(self.data / 'cluster-snapshots/full'), kept)
        self.snapshot('restore', 'full', '--yes')
        self.assertEqual(server.ctl('consume', 'orders').split(), [str(number) for number in range(50)])

    def test_a_restore_that_was_interrupted_ends_at_the_next_start(self):
        server = self.export_orders()
        server.ctl('produce', 'orders', stdin='later\n')
        server.stop()

        # The restore was decided, and one of the nodes has been moved away.
        store = self.data / 'cluster-snapshots'
        shutil.copytree(store / 'good', store / '.incoming', ignore=shutil.ignore_patterns('snapshot.json'))
        (store / '.outgoing').mkdir()
        (self.data / 'broker-1').rename(store / '.outgoing/broker-1')

        with Server('--data-dir', self.data) as again:
            self.assertEqual(again.ctl('consume', 'orders'), 'first-order\nsecond-order\n')
        self.assertEqual([path.name for path in store.iterdir()], ['good'])

    def test_a_stopped_cluster_is_restored_but_not_from_a_damaged_snapshot(self):
        server = self.export_orders()
        server.ctl('produce', 'orders', stdin='later\n')
        server.stop()

        self.snapshot('create', 'damaged')
        next(self.data.glob('cluster-snapshots/damaged/broker-1/orders-0/*.log')).unlink()
        self.assertIn('is damaged', self.snapshot('restore', 'damaged', '--yes', code=1))
        self.assertIn('no snapshot', self.snapshot('restore', '../good', '--yes', code=1))
        self.snapshot('delete', 'damaged', '--yes')

        self.snapshot('restore', 'good', '--yes')
        self.assertEqual(self.names(), ['good', 'before-restore-1'])
        with Server('--data-dir', self.data) as again:
            self.assertEqual(again.ctl('consume', 'orders'), 'first-order\nsecond-order\n')

    def test_a_file_opens_beside_its_original_and_has_no_private_key(self):
        server = self.export_orders('--listeners', 'plaintext,tls')
        self.assertFalse(any(b'PRIVATE KEY' in content for content in unpacked(self.file).values()))

        with Server('--snapshot', self.file) as copy:
            self.assertNotEqual(copy.bootstrap, server.bootstrap)
            self.assertNotEqual(copy.ready['cluster_id'], server.ready['cluster_id'])
            self.assertNotIn('found', copy.ready)
            self.assertEqual(copy.ctl('consume', 'orders'), 'first-order\nsecond-order\n')
        self.assertFalse(pathlib.Path(copy.ready['data_dir']).exists())

        server.ctl('topic', 'create', 'user.password-reset:1', '--config', 'retention.ms=-1')
        server.ctl('config', 'set', 'broker', '1', 'log.cleaner.threads=2')
        self.snapshot('create', 'harmless')
        self.snapshot('export', 'harmless', self.file, '--yes')

        server.ctl('config', 'set', 'broker', '1', 'my.plugin.token=hunter2')
        server.ctl('config', 'unset', 'broker', '1', 'my.plugin.token')
        self.snapshot('create', 'secret')
        self.assertIn('passwords', self.snapshot('export', 'secret', self.file, '--yes', code=1))
        self.snapshot('export', 'secret', self.file, '--yes', '--with-secrets')
        self.assertIn('security/ca.key', unpacked(self.file))

    def test_the_replicas_of_a_file_never_fetch_from_its_original(self):
        original = self.serve('ha')
        original.ctl('topic', 'create', 'orders:3')
        self.snapshot('create', 'empty')
        self.snapshot('export', 'empty', self.file)

        with Server('--snapshot', self.file) as copy:
            for partition in '012':
                original.ctl('produce', 'orders', '--partition', partition, stdin='of-original\n')
                copy.ctl('produce', 'orders', '--partition', partition, stdin='of-copy\n')

            logs = list(pathlib.Path(copy.ready['data_dir']).glob('broker-*/orders-*/*.log'))
            self.assertTrue(logs)
            self.assertEqual([log for log in logs if b'of-original' in log.read_bytes()], [])
            self.assertEqual(copy.ctl('consume', 'orders'), 'of-copy\n' * 3)

    def test_encrypted_records_stay_encrypted(self):
        key = self.folder / 'master.key'
        server = self.export_orders('--master-key', key)
        self.assertFalse(any(b'first-order' in content for content in unpacked(self.file).values()))

        server.ctl('produce', 'orders', stdin='later\n')
        self.snapshot('restore', 'good', '--yes')
        self.assertEqual(server.ctl('consume', 'orders'), 'first-order\nsecond-order\n')
        copied = ripariumctl(
            'run', '--snapshot', self.file, '--master-key', key, '--', CTL, 'consume', 'orders'
        )
        self.assertEqual(copied, 'first-order\nsecond-order\n')

    def test_what_a_snapshot_would_leave_behind_is_refused(self):
        self.export_orders().stop()
        encrypting = 'serve', '--data-dir', self.data, '--master-key', self.folder / 'master.key'
        self.assertIn('has snapshots', ripariumctl(*encrypting, code=1))

        with Server('--data-dir', self.data, '--tiered-storage'):
            self.assertIn('tiered storage', self.snapshot('restore', 'good', '--yes', code=1))

    def test_a_file_of_the_first_version_keeps_records_that_are_past_their_retention(self):
        checks = (f'--config={kind}.retention.check.interval.ms=50' for kind in ('log', 'offsets'))
        with Server('--snapshot', SAVED, *checks, '--config=offsets.retention.minutes=1') as server:
            server.ctl('topic', 'create', 'brief:1', '--config', 'retention.ms=1')
            server.ctl('produce', 'brief', stdin='x\n')
            until_equal(lambda: server.ctl('consume', 'brief'), '')

            self.assertEqual(server.ctl('consume', 'orders'), 'one\ntwo\nthree\n')
            self.assertEqual(json.loads(server.ctl('group', 'list', '-o', 'json'))[0]['lag'], 2)

        script = f'{server.arguments[0]} consume orders'
        self.assertEqual(
            ripariumctl('run', '--snapshot', SAVED, '--', 'sh', '-c', script), 'one\ntwo\nthree\n'
        )

    def test_a_damaged_or_foreign_file_is_refused_before_anything_changes(self):
        def archive(name, kind=tarfile.REGTYPE, **manifest):
            content = io.BytesIO()
            with tarfile.open(fileobj=content, mode='w') as tar:
                text = json.dumps({'version': 1, 'files': 1, **manifest}).encode()
                first, second = tarfile.TarInfo('snapshot.json'), tarfile.TarInfo(name)
                first.size, second.type, second.linkname = len(text), kind, '..' * (kind != tarfile.REGTYPE)
                tar.addfile(first, io.BytesIO(text))
                tar.addfile(second)
            return content.getvalue()

        good = SAVED.read_bytes()
        middle = len(good) // 2
        for content, message in (
            (good[:middle], 'corrupt'),
            (good[:middle] + bytes([good[middle] ^ 1]) + good[middle + 1 :], 'corrupt'),
            (b'name: shop\n' * 100, 'not an archive'),
            (archive('../escaped'), 'belongs to no snapshot'),
            (archive('broker-1/../../escaped'), 'belongs to no snapshot'),
            (archive('broker-1/link', tarfile.SYMTYPE), 'belongs to no snapshot'),
            (archive('watch.json'), 'belongs to no snapshot'),
            (archive('nodes.json', files=2), 'incomplete'),
            (archive('nodes.json', version=2), 'newer version'),
            (archive('nodes.json', bytes=2**40), 'more than 64 GiB'),
        ):
            with self.subTest(message):
                self.file.write_bytes(content)
                refusal = ripariumctl('serve', '--snapshot', self.file, '--data-dir', self.data, code=1)
                self.assertIn(message, refusal)
                self.assertEqual(list(self.folder.iterdir()), [self.file])


if __name__ == '__main__':
    unittest.main()
