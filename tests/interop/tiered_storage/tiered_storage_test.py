"""Tiered storage with a real client: offloading, a failing store, and a store that stays with its cluster."""

import json
import pathlib
import shutil
import subprocess
import unittest

from harness.server import CTL, Folder, Server
from harness.tiered_storage import (
    await_offloaded,
    create_tiered_topic,
    fill,
    local_starts,
    read,
    remote_segments,
    tiered_server,
    until,
)

FAST = ('--config', 'remote.log.manager.task.interval.ms=50')


def run(*arguments):
    return subprocess.run(
        [CTL, *map(str, arguments)], capture_output=True, text=True, timeout=120, check=False
    )


def tiers(server):
    return json.loads(server.ctl('cluster', 'tiered-storage', 'describe', '-o', 'json'))


def offload(server):
    create_tiered_topic(server, 'events')
    records = fill(server, 'events')
    await_offloaded(server, 'events')
    return records


class TieredStorage(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(Folder()))
        self.data, self.store = self.folder / 'shop.data', self.folder / 'store'

    def assert_refused(self, message, *arguments):
        result = run(*arguments)
        self.assertNotEqual(result.returncode, 0)
        self.assertIn(message, result.stderr)

    def test_records_are_offloaded_and_survive_an_outage_of_the_store(self):
        with Server('--preset', 'dev', '--data-dir', self.data, *FAST) as server:
            server.ctl('cluster', 'tiered-storage', 'enable', '--yes')
            records = offload(server)
            until(
                lambda: run('topic', 'segments', 'events', '--segment', 0, '-d', self.data).returncode == 0,
                'remote batches are listed',
            )
            described = json.loads(server.ctl('topic', 'describe', 'events', '-o', 'json'))[0][
                'partition_details'
            ][0]
            self.assertEqual(described['first_offset'], 0)
            self.assertGreaterEqual(described['first_local_offset'], 250)

            server.ctl('fault', 'remote-store', 'unavailable')
            records += fill(server, 'events', first=350)
            until(
                lambda: any(it.get('partition_names') == ['events-0'] for it in tiers(server)['problems']),
                'the failing copy is shown',
            )
            self.assertIn('The remote store is unavailable', server.ctl('status'))
            self.assertEqual(read(server, 'events', 350, offset=350), records[350:])
            self.assertLessEqual(max(local_starts(server, 'events')), 350)

            server.ctl('fault', 'heal')
            await_offloaded(server, 'events', 550)
            self.assertEqual(read(server, 'events', 700), records)
            until(lambda: not tiers(server)['problems'], 'the problem is gone')
            self.assertNotIn('__remote_log_metadata', server.ctl('dump') + server.ctl('topic', 'list'))
            delete_records = ('topic', 'delete-records', 'events', '--yes', '-p', '0', '--offset')
            self.assert_refused('requires --offset', *delete_records, '-1', '-d', self.data)
            self.assert_refused('outside the range', *delete_records, '701', '-d', self.data)
            for offset, first in ('150', 150), ('end', 700):
                server.ctl(*delete_records, offset)
                self.assertEqual(
                    json.loads(server.ctl('topic', 'describe', 'events', '-o', 'json'))[0][
                        'partition_details'
                    ][0]['first_offset'],
                    first,
                )
            fill(server, 'events', first=700)
            await_offloaded(server, 'events', 900)
            server.ctl('topic', 'delete', 'events', '--yes')
            until(lambda: not remote_segments(server, 'events'), 'the remote segments are deleted')

    def test_a_cluster_changes_its_store_only_together_with_the_segments(self):
        document, other = self.folder / 'shop.yaml', self.folder / 'other'
        document.write_text(f'name: shop\npreset: single\ntiered_storage:\n  location: {self.store}\n')
        self.assert_refused('is not approved', 'serve', document)
        self.assert_refused('is not approved', 'run', '--file', document, '--', 'true')
        self.assertFalse(self.store.exists())
        self.assertEqual(run('approval', 'grant', document, '--yes').returncode, 0)
        with Server(document, *FAST) as server:
            records = offload(server)

        self.assert_refused('left behind', 'serve', document, '--remote-store', other)
        shutil.copytree(self.store, other, ignore=shutil.ignore_patterns('*.log'))
        self.assert_refused('left behind', 'serve', document, '--remote-store', other)
        self.assert_refused(
            'cannot be false', 'serve', document, '--config', 'remote.log.storage.system.enable=false'
        )
        for mistake in ('s3:/bucket', '~/store'):
            self.assert_refused('must be s3://', 'serve', document, '--remote-store', mistake)

        shutil.rmtree(other)
        self.store.rename(other)
        document.write_text('name: shop\npreset: single\n')
        with Server(document) as server:
            self.assertEqual(tiers(server)['remote_store'], str(self.store))
        self.assertFalse(self.store.exists())
        with Server(document, '--remote-store', other) as server:
            self.assertEqual(read(server, 'events', len(records)), records)

    def test_an_old_backup_changes_the_store_only_after_taking_it_over(self):
        spare, away = self.folder / 'spare', self.folder / 'away'

        def swap_data_folders():
            for source, target in (self.data, away), (spare, self.data), (away, spare):
                source.rename(target)
            run('approval', 'grant', self.data, '--yes')

        with tiered_server('--remote-store', self.store, '--data-dir', self.data, *FAST) as server:
            records = offload(server)
        shutil.copytree(self.data, spare)
        with Server('--data-dir', self.data):
            pass
        swap_data_folders()
        self.assert_refused('outdated backup', 'serve', '-d', self.data)
        self.assert_refused('outdated backup', 'serve', '-d', self.data, '--master-key', self.folder / 'key')
        self.assertEqual(
            run('cluster', 'tiered-storage', 'take-over', '-d', self.data, '--yes').returncode, 0
        )

        # Now the other folder is fenced. It starts only because the store is unreachable.
        swap_data_folders()
        self.store.rename(away)
        with Server('--data-dir', self.data) as server:
            away.rename(self.store)
            server.ctl('topic', 'delete-records', 'events', '-p', '0', '--offset', 'end', '--yes')
            until(
                lambda: 'outdated backup' in str(tiers(server)['problems']), 'the refused deletion is shown'
            )

        swap_data_folders()
        (self.data / 'broker-1/events-0/remote-tier-checkpoint').unlink()
        with Server('--data-dir', self.data) as server:
            self.assertEqual(read(server, 'events', len(records)), records)

    def test_a_copy_with_the_last_generation_of_a_crashed_cluster_is_fenced(self):
        server = tiered_server('--remote-store', self.store, '--data-dir', self.data, *FAST).start()
        try:
            until(lambda: list(self.store.rglob('generation')), 'the generation is stored')
        finally:
            server.kill()

        crashed = self.data.rename(self.folder / 'crashed')
        shutil.copytree(crashed, self.data, ignore=shutil.ignore_patterns('*.sock'))
        run('approval', 'grant', self.data, '--yes')
        self.assert_refused('outdated backup', 'serve', '-d', self.data)

        shutil.rmtree(self.data)
        with Server('--data-dir', crashed.rename(self.data)):
            pass

    def test_a_temporary_cluster_empties_its_store(self):
        with tiered_server('--remote-store', self.store, *FAST) as server:
            offload(server)
            self.assertTrue(list(self.store.rglob('*.log')))
        self.assertEqual(list(self.store.rglob('*')), [])


if __name__ == '__main__':
    unittest.main(warnings='ignore')
