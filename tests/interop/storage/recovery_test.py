"""Checks that data that was unsynced when a broker was killed is synced after its restart."""
import pathlib
import unittest

from harness.raw_client import ctl_output
from harness.server import Folder, Server
from harness.waiting import until


class Recovery(unittest.TestCase):
    def test_a_later_power_loss_keeps_records_from_before_a_kill(self):
        with Folder() as data, Server('--preset', 'single', '--data-dir', data):
            ctl_output(data, 'topic', 'create', 'orders:1')
            ctl_output(data, 'produce', 'orders', stdin='one\ntwo\n')

            ctl_output(data, 'broker', 'kill', '1')
            ctl_output(data, 'heal')
            synced = pathlib.Path(data, 'broker-1/recovery-point-offset-checkpoint')
            until(lambda: synced.exists() and 'orders 0 2' in synced.read_text(), 'a sync')

            ctl_output(data, 'power-loss', '--yes')
            ctl_output(data, 'heal')
            self.assertEqual(ctl_output(data, 'consume', 'orders').split(), ['one', 'two'])


if __name__ == '__main__':
    unittest.main(warnings='ignore')
