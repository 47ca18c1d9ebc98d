#!/usr/bin/env python3
"""`ripariumctl` on a cluster that is not Riparium's: Apache Kafka, reached by its address alone."""
import json
import subprocess
import time
import types
import unittest

import apache_kafka
from client_commands import ClientCommands


class Foreign(ClientCommands, unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        # Retention must not run: some records of these tests have old timestamps.
        host, port = cls.enterClassContext(apache_kafka.broker({'group.initial.rebalance.delay.ms': 0, 'log.initial.task.delay.ms': 3_600_000}))
        cls.server = types.SimpleNamespace(bootstrap=f'{host}:{port}')

    def test_topics_records_and_settings(self):
        self.ctl('topic', 'create', 'orders:3', '--config', 'retention.ms=99999999')
        self.assertRegex(self.ctl('topic', 'list'), r'orders +3 +1 +healthy')
        lines = ''.join(f'{number}:value {number}\n' for number in range(1000))
        self.ctl('produce', 'orders', '--key-separator', ':', '--compression', 'zstd', given=lines)
        read = self.ctl('consume', 'orders', '--format', r'%k:%s\n').splitlines()
        self.assertEqual(sorted(read), sorted(lines.splitlines()))
        for owner in (['topic', 'orders'], ['broker', '1'], ['cluster']):
            key = 'retention.ms' if owner[0] == 'topic' else 'log.retention.ms'
            self.ctl('config', 'set', *owner, f'{key}=88888888')
            deadline = time.monotonic() + 20  # a broker hears of its own settings a little later
            while '88888888' not in self.ctl('config', 'describe', *owner):
                self.assertLess(time.monotonic(), deadline)
            self.ctl('config', 'unset', *owner, key)
        self.assertIn('no.such', self.ctl('config', 'set', 'topic', 'orders', 'no.such=1', code=1))
        self.ctl('topic', 'delete', 'orders')

    def test_a_group_of_the_newer_protocol_is_described_and_reset(self):
        self.topic_to_read('stream')
        consumer = apache_kafka.start('org.apache.kafka.tools.consumer.ConsoleConsumer', '--bootstrap-server', self.server.bootstrap, '--topic',
                                      'stream', '--group', 'newer', '--from-beginning', '--command-property', 'group.protocol=consumer',
                                      stdout=subprocess.PIPE)
        self.addCleanup(consumer.kill)
        self.assertEqual([consumer.stdout.readline() for _ in range(10)], [b'x\n'] * 10)
        group = json.loads(self.ctl('group', 'describe', 'newer', '--json'))[0]
        self.assertEqual([(one['topic'], one['member']) for one in group['partitions']], [('stream', group['members'][0]['id'])])
        self.assertIn('consumer', self.ctl('group', 'list'))
        consumer.terminate()
        consumer.communicate(timeout=30)
        self.ctl('group', 'reset', 'newer', '--shift-by', '-3')
        self.assertRegex(self.ctl('group', 'describe', 'newer'), r'(?m)^stream +0 +7 +10 +3$')


if __name__ == '__main__':
    if reason := apache_kafka.missing():
        apache_kafka.skip_or_fail(reason)
    unittest.main(warnings='ignore')
