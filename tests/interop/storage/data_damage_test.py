"""Checks that damaged or unavailable records are reported and that the remaining records stay readable."""

import json
import pathlib
import shutil
import signal
import subprocess
import unittest

import confluent_kafka

from harness.control import ctl, status
from harness.raw_client import ctl_output
from harness.server import CTL, Folder, Server
from harness.waiting import until


class Damage(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(Folder()))
        self.data = str(self.folder / 'data')

    def serve(self, *args, preset='single'):
        return Server('--data-dir', self.data, '--preset', preset, *args)

    def test_a_corrupted_record_is_reported_as_a_checksum_error(self):
        with self.serve():
            ctl_output(self.data, 'topic', 'create', 'orders:1')
            for value in 'as written', 'x' * 100_000, 'the last':  # Startup validates the end of a log.
                ctl_output(self.data, 'produce', 'orders', stdin=value)
        segment = next(self.folder.glob('data/broker-1/orders-0/*.log'))
        segment.write_bytes(segment.read_bytes().replace(b'as written', b'as altered'))
        with self.serve():
            done = subprocess.run(
                [CTL, '--data-dir', self.data, 'consume', 'orders'],
                capture_output=True,
                text=True,
                timeout=60,
                check=False,
            )
            self.assertEqual((done.stdout, 'checksum' in done.stderr), ('', True), done.stderr)

    def test_a_corrupted_encrypted_segment_is_reported(self):
        key = ('--master-key', str(self.folder / 'master.key'))
        with self.serve(*key):
            ctl_output(self.data, 'topic', 'create', 'orders:1')
            for _ in range(3):
                ctl_output(self.data, 'produce', 'orders', stdin='x' * 500_000)

        with next(self.folder.glob('data/broker-1/orders-0/*.log')).open('r+b') as segment:
            segment.seek(250_000)
            segment.write(b'altered')

        with (
            self.serve(*key),
            subprocess.Popen([CTL, '--data-dir', self.data, 'consume', 'orders']) as reader,
        ):
            until(lambda: 'log of orders-0 is corrupt' in ctl_output(self.data, 'status'), 'the problem')
            reader.kill()

    def test_a_hanging_transaction_is_reported_until_it_is_aborted(self):
        with self.serve() as server:
            ctl_output(self.data, 'topic', 'create', 'paid:1')

            producer = confluent_kafka.Producer(
                {'bootstrap.servers': server.bootstrap, 'transactional.id': 'till', 'log_level': 0}
            )
            producer.init_transactions(30)
            producer.begin_transaction()
            producer.produce('paid', b'never')
            self.assertEqual(producer.flush(30), 0)

        for folder in self.folder.glob('data/broker-1/__transaction_state-*'):
            shutil.rmtree(folder)
        with self.serve():
            until(lambda: 'Hanging transaction in paid-0' in ctl_output(self.data, 'status'), 'the problem')
            ctl_output(self.data, 'transaction', 'abort-hanging', 'paid', '0', '--yes')
            until(lambda: 'Hanging transaction' not in ctl_output(self.data, 'status'), 'its end')

    def test_a_replica_lost_while_stopped_does_not_truncate_the_others(self):
        with self.serve(preset='ha'):
            ctl_output(self.data, 'topic', 'create', 'orders:1')
            ctl_output(self.data, 'produce', 'orders', stdin='kept')

        def after_a_start_that_failed_on_it(folder):
            (folder / f'{9:020}.log').mkdir()
            self.assertEqual(ctl(self.data, 'serve')[0], 1)
            shutil.rmtree(folder)

        for harm in (
            shutil.rmtree,
            after_a_start_that_failed_on_it,
            lambda folder: next(folder.glob('*.log')).write_text(''),
        ):
            for broker in '123':
                harm(self.folder / f'data/broker-{broker}/orders-0')
                with self.serve(preset='ha'):
                    until(lambda: status(self.data)['partitions']['healthy'] == 1, 'every replica')
                    self.assertEqual(ctl_output(self.data, 'consume', 'orders'), 'kept')

    def test_status_shows_the_log_start_offset_after_retention_on_an_idle_topic(self):
        with self.serve(
            '--config', 'log.retention.check.interval.ms=200', '--config', 'log.retention.ms=3000'
        ):
            ctl_output(self.data, 'topic', 'create', 'brief:1')
            ctl_output(self.data, 'produce', 'brief', stdin='x')
            until(
                lambda: (
                    '"log_start_offset":1' in ctl_output(self.data, 'status', '-o', 'json', '--partitions')
                ),
                'the new start',
            )

    def test_a_single_replica_has_an_unclean_election_after_a_kill_but_not_after_a_restart(self):
        with self.serve(preset='ha'):
            ctl_output(self.data, 'topic', 'create', 'lone:3:1')
            ctl_output(self.data, 'fault', 'broker', 'kill', '1')
            ctl_output(self.data, 'fault', 'heal')
            until(
                lambda: ctl_output(self.data, 'cluster', 'events').count('unclean_election') == 2,
                'a new leader and ISR',
            )
            ctl_output(self.data, 'cluster', 'maintenance')
            self.assertEqual(ctl_output(self.data, 'cluster', 'events').count('unclean_election'), 2)

    def test_an_offline_partition_is_named_and_the_others_are_read(self):
        with self.serve(preset='ha'):
            ctl_output(self.data, 'topic', 'create', 'lone:3:1')
            for partition in '012':
                ctl_output(self.data, 'produce', 'lone', '--partition', partition, stdin=partition)

            ctl_output(self.data, 'fault', 'broker', 'kill', '2')
            until(lambda: status(self.data)['partitions']['offline'], 'one offline')

            code, read, stderr = ctl(self.data, 'consume', 'lone')
            (missing,) = set('012') - set(read.split())
            self.assertIn(f'partition {missing} of lone', stderr)
            self.assertEqual(code, 1)

    def test_follow_survives_an_offline_partition_and_exits_when_the_topic_is_recreated(self):
        with self.serve(preset='ha'):
            ctl_output(self.data, 'topic', 'create', 'lone:3:1')
            led_by = {
                row['leader']: row['partition']
                for row in json.loads(ctl_output(self.data, 'status', '-o', 'json', '--partitions'))[
                    'partition_details'
                ]
            }
            ctl_output(self.data, 'fault', 'broker', 'kill', '2')

            seen = self.folder / 'seen'
            follower = subprocess.Popen(
                [CTL, '--data-dir', self.data, 'consume', 'lone', '--follow'],
                stdout=seen.open('w'),
                stderr=subprocess.PIPE,
            )
            self.addCleanup(follower.kill)
            until(
                lambda: (
                    ctl_output(self.data, 'produce', 'lone', '--partition', led_by[1], stdin='here')
                    or seen.read_text()
                ),
                'the others',
            )

            ctl_output(self.data, 'fault', 'heal')
            ctl_output(self.data, 'produce', 'lone', '--partition', led_by[2], stdin='back')
            until(lambda: 'back' in seen.read_text(), 'the one that is back')

            ctl_output(self.data, 'topic', 'delete', 'lone', '--yes')
            ctl_output(self.data, 'topic', 'create', 'lone:3:1')
            self.assertEqual(follower.wait(60), 1)

    def test_a_group_reader_commits_nothing_to_a_recreated_topic(self):
        with self.serve():
            ctl_output(self.data, 'topic', 'create', 'again:1')
            ctl_output(self.data, 'produce', 'again', stdin='old')

            follower = subprocess.Popen(
                [CTL, '--data-dir', self.data, 'consume', 'again', '--group', 'g', '--follow'],
                stdout=subprocess.PIPE,
                stderr=subprocess.PIPE,
                text=True,
            )
            self.addCleanup(follower.kill)
            self.assertEqual(follower.stdout.readline(), 'old\n')

            follower.send_signal(signal.SIGSTOP)
            ctl_output(self.data, 'topic', 'delete', 'again', '--yes')
            ctl_output(self.data, 'topic', 'create', 'again:1')
            ctl_output(self.data, 'produce', 'again', stdin='a\nb')
            follower.send_signal(signal.SIGCONT)

            rest, error = follower.communicate(timeout=60)
            self.assertEqual(rest, '')
            self.assertIn('deleted and recreated', error)
            self.assertEqual(ctl_output(self.data, 'consume', 'again', '--group', 'g').split(), ['a', 'b'])


if __name__ == '__main__':
    unittest.main(warnings='ignore')
