#!/usr/bin/env python3
"""What keeps consumers from a part of the records is said, and keeps nobody from the rest."""
import json
import pathlib
import shutil
import subprocess
import unittest

import confluent_kafka

from by_hand import owner, until
from control_test import ctl, status
from server import CTL, Folder, Server


class Damage(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(Folder()))
        self.data = str(self.folder / 'data')

    def serve(self, *words, preset='single'):
        return Server('--data-dir', self.data, '--preset', preset, *words)

    def test_a_record_that_was_altered_is_not_shown_as_good(self):
        with self.serve():
            owner(self.data, 'topic', 'create', 'orders:1')
            for value in 'as written', 'x' * 100_000, 'the last':  # a start checks the end of a log
                owner(self.data, 'produce', 'orders', given=value)
        segment = next(self.folder.glob('data/broker-1/orders-0/*.log'))
        segment.write_bytes(segment.read_bytes().replace(b'as written', b'as altered'))
        with self.serve():
            done = subprocess.run([CTL, '--data-dir', self.data, 'consume', 'orders'], capture_output=True, text=True, timeout=60, check=False)
            self.assertEqual((done.stdout, 'checksum' in done.stderr), ('', True), done.stderr)

    def test_an_encrypted_segment_that_was_altered_is_a_problem(self):
        key = ('--master-key', str(self.folder / 'master.key'))
        with self.serve(*key):
            owner(self.data, 'topic', 'create', 'orders:1')
            for _ in range(3):
                owner(self.data, 'produce', 'orders', given='x' * 500_000)
        with next(self.folder.glob('data/broker-1/orders-0/*.log')).open('r+b') as segment:
            segment.seek(250_000)
            segment.write(b'altered')
        with self.serve(*key), subprocess.Popen([CTL, '--data-dir', self.data, 'consume', 'orders']) as reader:
            until(lambda: 'cannot read all of orders-0' in owner(self.data, 'status'), 'the problem')
            reader.kill()

    def test_a_transaction_that_its_coordinator_has_lost_is_a_problem_until_it_is_released(self):
        with self.serve() as server:
            owner(self.data, 'topic', 'create', 'paid:1')
            producer = confluent_kafka.Producer({'bootstrap.servers': server.bootstrap, 'transactional.id': 'till', 'log_level': 0})
            producer.init_transactions(30)
            producer.begin_transaction()
            producer.produce('paid', b'never')
            self.assertEqual(producer.flush(30), 0)
        for folder in self.folder.glob('data/broker-1/__transaction_state-*'):
            shutil.rmtree(folder)
        with self.serve():
            until(lambda: 'A transaction hangs in paid-0' in owner(self.data, 'status'), 'the problem')
            owner(self.data, 'transaction', 'release', 'paid', '0')
            until(lambda: 'hangs' not in owner(self.data, 'status'), 'its end')

    def test_a_replica_that_was_taken_from_a_stopped_cluster_does_not_empty_the_others(self):
        with self.serve(preset='ha'):
            owner(self.data, 'topic', 'create', 'orders:1')
            owner(self.data, 'produce', 'orders', given='kept')

        def after_a_start_that_failed_on_it(folder):
            (folder / f'{9:020}.log').mkdir()
            self.assertEqual(ctl(self.data, 'serve')[0], 1)
            shutil.rmtree(folder)
        for harm in (shutil.rmtree, after_a_start_that_failed_on_it, lambda folder: next(folder.glob('*.log')).write_text('')):
            for broker in '123':
                harm(self.folder / f'data/broker-{broker}/orders-0')
                with self.serve(preset='ha'):
                    until(lambda: status(self.data)['partitions']['healthy'] == 1, 'every replica')
                    self.assertEqual(owner(self.data, 'consume', 'orders'), 'kept')

    def test_what_retention_takes_from_an_idle_topic_is_shown(self):
        with self.serve('--config', 'log.retention.check.interval.ms=200', '--config', 'log.retention.ms=3000'):
            owner(self.data, 'topic', 'create', 'brief:1')
            owner(self.data, 'produce', 'brief', given='x')
            until(lambda: '"log_start_offset":1' in owner(self.data, 'status', '--json', '--partitions'), 'the new start')

    def test_a_lone_replica_is_unclean_after_a_kill_and_not_for_ever(self):
        with self.serve(preset='ha'):
            owner(self.data, 'topic', 'create', 'lone:3:1')
            owner(self.data, 'broker', 'kill', '1')
            owner(self.data, 'heal')
            until(lambda: owner(self.data, 'events').count('unclean_election') == 2, 'a new leader and ISR')
            owner(self.data, 'maintenance')
            self.assertEqual(owner(self.data, 'events').count('unclean_election'), 2)

    def test_an_offline_partition_is_named_and_the_others_are_read(self):
        with self.serve(preset='ha'):
            owner(self.data, 'topic', 'create', 'lone:3:1')
            for partition in '012':
                owner(self.data, 'produce', 'lone', '--partition', partition, given=partition)
            owner(self.data, 'broker', 'kill', '2')
            until(lambda: status(self.data)['partitions']['offline'], 'one offline')
            code, read, said = ctl(self.data, 'consume', 'lone')
            (missing,) = set('012') - set(read.split())
            self.assertIn(f'partition {missing} of lone', said)
            self.assertEqual(code, 1)

    def test_who_follows_gets_the_others_then_the_one_that_is_back_and_hears_of_a_new_topic(self):
        with self.serve(preset='ha'):
            owner(self.data, 'topic', 'create', 'lone:3:1')
            led_by = {row['leader']: row['partition'] for row in json.loads(owner(self.data, 'status', '--json', '--partitions'))['each_partition']}
            owner(self.data, 'broker', 'kill', '2')
            seen = self.folder / 'seen'
            follower = subprocess.Popen([CTL, '--data-dir', self.data, 'consume', 'lone', '--follow'], stdout=seen.open('w'), stderr=subprocess.PIPE)
            self.addCleanup(follower.kill)
            until(lambda: owner(self.data, 'produce', 'lone', '--partition', led_by[1], given='here') or seen.read_text(), 'the others')
            owner(self.data, 'heal')
            owner(self.data, 'produce', 'lone', '--partition', led_by[2], given='back')
            until(lambda: 'back' in seen.read_text(), 'the one that is back')
            owner(self.data, 'topic', 'delete', 'lone')
            owner(self.data, 'topic', 'create', 'lone:3:1')
            self.assertEqual(follower.wait(60), 1)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
