"""Tests tiered storage under faults of the store and of the brokers, and the removal of remote segments."""

import pathlib
import shutil
import unittest

from harness.control import await_settled
from harness.fault_harness import Load
from harness.server import Folder
from harness.tiered_storage import (
    await_offloaded,
    create_tiered_topic,
    files_matching,
    fill,
    local_starts,
    read,
    remote_segments,
    tiered_server,
    until,
)

TOPIC = 'orders'


class PacedLoad(Load):
    """Keeps several batches in flight, at a rate that copies to a slow store can follow."""

    def send(self):
        super().send()
        self.stopped.wait(0.002)


class TieredFaults(unittest.TestCase):
    def serve(self, *arguments, preset='ha'):
        self.data = self.enterContext(Folder())
        self.server = self.enterContext(
            tiered_server(
                '--data-dir',
                self.data,
                '--config',
                'remote.log.manager.task.interval.ms=100',
                *arguments,
                preset=preset,
            )
        )
        self.ctl = self.server.ctl

    def objects(self):
        return files_matching(self.server, f'remote-storage/{TOPIC}-*/*')

    def first_remote_offset(self):
        return min((int(file.name.split('-')[0]) for file in remote_segments(self.server, TOPIC)), default=-1)

    def store_fails(self):
        return 'remote_store_failing' in self.ctl('status', '-o', 'json')

    def start_load(self, **config):
        """The leader rolls a segment as soon as the previous one is copied, so a fault usually interrupts a
        copy.

        Followers need segment.ms, because retention does not roll a segment that ends above the high
        watermark.
        """
        create_tiered_topic(self.server, TOPIC, 3, local_retention_bytes=0, segment_ms=3000, **config)
        load = PacedLoad(self.server.bootstrap, TOPIC, 3)
        load.start()
        self.addCleanup(load.finish)
        self.await_progress(load)
        return load

    def await_progress(self, load):
        await_settled(self.data)
        self.assertIsNotNone(load.await_each(), load.failed)
        for partition, count in enumerate([len(offsets) for offsets in load.acknowledged.values()]):
            await_offloaded(self.server, TOPIC, count, partition)
        self.ctl('fault', 'remote-store', 'slow', '--delay', '100ms')
        before = set(self.objects())
        until(lambda: set(self.objects()) - before, 'a copy is in progress')

    def audit(self, load):
        load.finish()
        self.ctl('fault', 'remote-store', 'ok')
        load.audit(self, self.server)
        # A copy uploads its checksums last.
        until(
            lambda: all(file.with_suffix('.checksums').exists() for file in self.objects()),
            'interrupted copies are removed',
        )

    def test_producers_and_tail_consumers_continue_while_the_store_fails_or_hangs(self):
        self.serve()
        create_tiered_topic(self.server, TOPIC)

        records = []
        for fault in (['unavailable'], ['slow', '--delay', '60s']):
            self.ctl('fault', 'remote-store', *fault)
            first = len(records)
            records += fill(self.server, TOPIC, first=first)

            if fault == ['unavailable']:
                until(self.store_fails, 'the problem is shown')
            self.assertTrue(read(self.server, TOPIC, len(records) - first, first) == records[first:])
            self.assertLessEqual(max(local_starts(self.server, TOPIC)), first)

            self.ctl('fault', 'remote-store', 'ok')
            await_offloaded(self.server, TOPIC, first + 240)
            until(lambda: not self.store_fails(), 'the problem is cleared')

        self.assertTrue(read(self.server, TOPIC, len(records)) == records)

    def test_no_record_is_lost_when_brokers_are_killed_frozen_or_isolated_during_copies(self):
        self.serve()
        load = self.start_load()
        for fault in (
            'fault broker kill 1',
            'fault broker freeze 2',
            'fault az cut c',
            'fault broker kill 2',
            'fault broker kill 3',
        ):
            self.ctl(*fault.split())
            self.assertIsNotNone(load.await_each(), (fault, load.failed))
            self.ctl('fault', 'heal')
            self.await_progress(load)
        self.audit(load)

    def test_no_record_is_lost_when_the_process_is_killed_during_copies(self):
        self.serve()
        load = self.start_load()
        for _ in range(3):
            self.server.kill()
            self.server.start()
            self.await_progress(load)
        self.audit(load)

    def test_no_synced_record_is_lost_when_all_brokers_lose_power_during_copies(self):
        self.serve()
        load = self.start_load(flush_messages=1)
        for _ in range(3):
            self.ctl('fault', 'power-loss', '--yes')
            self.ctl('fault', 'heal')
            self.await_progress(load)
        self.audit(load)

    def test_orphans_and_a_topic_deleted_during_an_outage_are_removed_after_a_restart(self):
        self.serve(preset='single')
        create_tiered_topic(self.server, TOPIC)
        records = fill(self.server, TOPIC)
        await_offloaded(self.server, TOPIC)

        valid = remote_segments(self.server, TOPIC)[0]
        orphan = shutil.copy(valid, valid.with_name(f'{0:020}-{"Q" * 22}.log'))

        self.server.kill()
        self.server.start()
        until(lambda: not orphan.exists(), 'the orphan is removed')
        self.assertTrue(read(self.server, TOPIC, len(records)) == records)

        self.ctl('fault', 'remote-store', 'unavailable')
        self.ctl('topic', 'delete', TOPIC, '--yes')
        self.server.kill()
        self.assertTrue(valid.exists())

        self.server.start()
        until(lambda: not self.objects(), 'the topic is removed')

    def test_a_loss_of_metadata_is_reported_and_stops_copies_but_not_reads(self):
        self.serve(preset='single')
        create_tiered_topic(self.server, TOPIC)
        until(
            lambda: '__remote_log_metadata' in self.ctl('topic', 'list', '--internal'),
            'broker 1 has the only replicas of the metadata',
        )

        self.ctl('broker', 'create', 'a')
        self.ctl('reassign', TOPIC, '0', '2')

        records = fill(self.server, TOPIC)
        await_offloaded(self.server, TOPIC)
        objects = set(self.objects())

        self.ctl('fault', 'broker', 'stop', '1')
        for folder in pathlib.Path(self.data).glob('broker-1/__remote_log_metadata-*'):
            shutil.rmtree(folder)
        self.ctl('fault', 'broker', 'start', '1')

        records += fill(self.server, TOPIC, first=len(records))
        until(
            lambda: 'lost committed records' in self.ctl('cluster', 'tiered-storage', 'describe'),
            'the loss is reported',
        )
        self.assertTrue(read(self.server, TOPIC, len(records)) == records)
        self.assertEqual(set(self.objects()), objects)

    def test_retention_and_disabling_remove_remote_segments(self):
        self.serve()
        create_tiered_topic(self.server, TOPIC)
        records = fill(self.server, TOPIC, 600)
        await_offloaded(self.server, TOPIC, 490)

        self.ctl('topic', 'alter', TOPIC, '-c', 'retention.bytes=3000000')
        until(lambda: self.first_remote_offset() > 190, 'retention by size')
        self.assertTrue(read(self.server, TOPIC, 290, 310) == records[310:])

        self.ctl(
            'topic',
            'alter',
            TOPIC,
            '-c',
            'remote.storage.enable=false',
            '-c',
            'remote.log.delete.on.disable=true',
        )
        until(lambda: not self.objects(), 'disabling')

        self.ctl('topic', 'alter', TOPIC, '-c', 'remote.storage.enable=true')
        fill(self.server, TOPIC, first=600)
        await_offloaded(self.server, TOPIC, 840)

        self.ctl('topic', 'alter', TOPIC, '-c', 'retention.ms=1')
        await_offloaded(self.server, TOPIC, 950)
        until(lambda: not self.objects(), 'retention by time')

    def test_brokers_reach_the_metadata_despite_tls_acls_and_quotas(self):
        self.serve('--listeners', 'scram,iam', '--inter-broker', 'tls')
        self.ctl('acl', 'deny', '--principal', 'User:*', '--operation', 'all', '--topic', '*', '--cluster')
        for broker in (1, 2, 3):
            self.ctl(
                'quota',
                'set',
                '--client-id',
                f'broker-{broker}',
                'producer_byte_rate=1',
                'consumer_byte_rate=1',
            )
        create_tiered_topic(self.server, TOPIC, local_retention_ms=1)
        self.ctl('produce', TOPIC, stdin='one\ntwo\n')
        await_offloaded(self.server, TOPIC, 2)
        self.assertNotIn('"broker-', self.ctl('client', 'list', '-o', 'json'))
        self.assertEqual(self.ctl('consume', TOPIC).split(), ['one', 'two'])


if __name__ == '__main__':
    unittest.main(warnings='ignore')
