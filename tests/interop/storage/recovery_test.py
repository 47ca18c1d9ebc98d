"""Checks when data is synced, by what survives a power loss."""

import pathlib
import unittest

from harness.raw_client import ctl_output
from harness.server import Folder, Server
from harness.waiting import attempts, until


class Recovery(unittest.TestCase):
    def test_a_later_power_loss_keeps_records_from_before_a_kill(self):
        with Folder() as data, Server('--preset', 'single', '--data-dir', data):
            ctl_output(data, 'topic', 'create', 'orders:1')
            ctl_output(data, 'produce', 'orders', stdin='one\ntwo\n')

            ctl_output(data, 'fault', 'broker', 'kill', '1')
            ctl_output(data, 'fault', 'heal')
            synced = pathlib.Path(data, 'broker-1/recovery-point-offset-checkpoint')
            until(lambda: synced.exists() and 'orders 0 2' in synced.read_text(), 'a sync')

            ctl_output(data, 'fault', 'power-loss', '--yes')
            ctl_output(data, 'fault', 'heal')
            self.assertEqual(ctl_output(data, 'consume', 'orders').split(), ['one', 'two'])

    def test_a_short_flush_ms_syncs_a_log_before_one_that_was_written_earlier(self):
        with Server('--preset', 'single') as server:
            server.ctl('topic', 'create', 'ordinary:1')
            server.ctl('topic', 'create', 'prompt:1', '-c', 'flush.ms=0')

            for attempt, _ in enumerate(attempts('only the later record survives a power loss', 120)):
                for topic in 'ordinary', 'prompt':
                    server.ctl('produce', topic, stdin=f'{attempt}\n')
                server.ctl('fault', 'power-loss', '--yes')
                server.ctl('fault', 'heal')

                kept = [
                    topic
                    for topic in ('ordinary', 'prompt')
                    if str(attempt) in server.ctl('consume', topic).split()
                ]
                if kept == ['prompt']:
                    break


if __name__ == '__main__':
    unittest.main(warnings='ignore')
