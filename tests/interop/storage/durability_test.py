"""Acknowledged records survive lost folders, oversized admin requests and concurrent offline operations."""

import fcntl
import pathlib
import shutil
import struct
import subprocess
import unittest

from harness import schema
from harness.control import status
from harness.raw_client import RawConnection, ctl_output, encode_string
from harness.server import CTL, Folder, Server
from harness.waiting import until

PARTITIONS = 3
RECORD_LIST_TOO_LARGE = 18
POLICY_VIOLATION = 44


def array(items):
    return struct.pack('>i', len(items)) + b''.join(items)


class Durability(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(Folder()))
        self.data = self.folder / 'data'
        self.records = []

    def start(self, *args, preset='ha'):
        server = Server('--data-dir', str(self.data), '--preset', preset, *args).start()
        self.addCleanup(server.log.close)
        self.addCleanup(server.kill)
        return server

    def ctl(self, *args, stdin=None):
        return ctl_output(str(self.data), *args, stdin=stdin)

    def run_and_fail(self, *args):
        done = subprocess.run(
            [CTL, *args, '--data-dir', self.data], capture_output=True, text=True, timeout=60, check=False
        )
        self.assertEqual(done.returncode, 1, done.stderr)
        return done.stderr

    def produce(self):
        for partition in range(PARTITIONS):
            self.records.append(f'record-{len(self.records)}')
            self.ctl('produce', 'orders', '--partition', partition, stdin=self.records[-1])

    def assert_all_records_are_replicated(self):
        until(lambda: status(str(self.data))['partitions']['healthy'] == PARTITIONS, 'every replica in sync')
        self.assertCountEqual(self.ctl('consume', 'orders').split(), self.records)

    def check_each_broker(self, end, min_isr):
        """Each broker in turn gets a different kind of damage. Each of them is the preferred leader of one
        partition.
        """
        server = self.start()
        self.ctl('topic', 'create', f'orders:{PARTITIONS}:3', '--config', f'min.insync.replicas={min_isr}')
        self.produce()
        end(server)
        shutil.copytree(self.data / 'broker-3', self.folder / 'backup')
        server = self.start()

        def lose_partitions(broker):
            for partition in broker.glob('orders-*'):
                shutil.rmtree(partition)

        def roll_back(broker):
            shutil.rmtree(broker)
            shutil.copytree(self.folder / 'backup', broker)

        for number, damage in (1, lose_partitions), (2, shutil.rmtree), (3, roll_back), (3, shutil.rmtree):
            self.assert_all_records_are_replicated()
            self.produce()
            end(server)
            damage(self.data / f'broker-{number}')
            server = self.start()
        self.assert_all_records_are_replicated()

    def test_a_damaged_broker_folder_after_a_kill(self):
        self.check_each_broker(Server.kill, 2)

    def test_a_damaged_broker_folder_after_a_clean_stop_with_one_replica_required(self):
        self.check_each_broker(Server.stop, 1)

    def test_a_lost_controller_folder_does_not_elect_a_lagging_controller(self):
        server = self.start()
        self.ctl('fault', 'controller', 'stop', 101)
        self.ctl('topic', 'create', f'orders:{PARTITIONS}:3')
        self.produce()
        server.kill()
        shutil.rmtree(self.data / 'controller-102')
        self.start()
        self.assert_all_records_are_replicated()

    def test_an_admin_request_that_exceeds_a_metadata_batch_is_rejected(self):
        def quotas(count, size):
            operations = [
                encode_string(key) + struct.pack('>d?', 1e6, False)
                for key in (b'producer_byte_rate', b'consumer_byte_rate')
            ]
            return (
                array(
                    [
                        array([encode_string(b'client-id') + encode_string(b'%0*d' % (size, number))])
                        + array(operations)
                        for number in range(count)
                    ]
                )
                + b'\0'
            )

        def group_configs(count, size):
            configs = [
                encode_string(key) + b'\0' + encode_string(b'50000')
                for key in (b'consumer.session.timeout.ms', b'share.session.timeout.ms')
            ]
            return (
                array(
                    [
                        b'\x20' + encode_string(b'%0*d' % (size, number)) + array(configs)
                        for number in range(count)
                    ]
                )
                + b'\0'
            )

        server = self.start(preset='single')
        with RawConnection(server.bootstrap) as connection:
            for api, build in ('AlterClientQuotas', quotas), ('IncrementalAlterConfigs', group_configs):
                for count, size, expected in (
                    (150, 30_000, RECORD_LIST_TOO_LARGE),
                    (5_001, 5, POLICY_VIOLATION),
                    (2, 5, 0),
                ):
                    response = connection.call(schema.MESSAGES[api + 'Request'].key, 0, build(count, size))
                    codes = [
                        value
                        for name, value in schema.decode(api, 0, response)
                        if name.endswith('error_code')
                    ]
                    self.assertEqual((len(codes), set(codes)), (count, {expected}), api)

    def test_a_cluster_and_offline_operations_exclude_each_other(self):
        key = ('--master-key', str(self.folder / 'master.key'))
        operations = (
            ('cluster', 'key', 're-encrypt', *key),
            ('cluster', 'decrypt', *key, '--yes'),
            (
                'cluster',
                'export-kafka',
            ),
        )

        server = self.start(*key, preset='single')
        for operation in operations:
            self.assertIn('in use', self.run_and_fail(*operation))
        server.stop()

        # Another offline operation holds the first lock. Apache Kafka holds a record lock on a log directory.
        for path, lock in ('.lock', fcntl.flock), ('broker-1/.lock', fcntl.lockf):
            with open(self.data / path, 'w', encoding='ascii') as file:
                lock(file, fcntl.LOCK_EX)
                for operation in *operations, ('serve', *key):
                    self.assertIn('in use', self.run_and_fail(*operation))

    def test_an_encrypted_cluster_does_not_start_on_the_segment_of_another_topic(self):
        key = ('--master-key', str(self.folder / 'master.key'))
        server = self.start(*key, preset='single')
        for topic in 'secret', 'public':
            self.ctl('topic', 'create', f'{topic}:1')
            self.ctl('produce', topic, stdin=topic)
        server.stop()
        shutil.copy(self.data / f'broker-1/secret-0/{0:020}.log', self.data / 'broker-1/public-0')
        self.assertIn(f'public-0/{0:020}.log is refused', self.run_and_fail('serve', *key))


if __name__ == '__main__':
    unittest.main(warnings='ignore')
