"""Runs `ripariumctl` against Apache Kafka, using only its bootstrap address."""

import json
import subprocess
import types
import unittest

from harness import apache_kafka
from harness.client_commands import ClientCommands
from harness.group_tasks import GroupTasks
from harness.waiting import until


class ExternalCluster(ClientCommands, GroupTasks, unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        # Retention must not run: some records of these tests have old timestamps.
        host, port = cls.enterClassContext(
            apache_kafka.broker(
                {'group.initial.rebalance.delay.ms': 0, 'log.initial.task.delay.ms': 3_600_000}
            )
        )
        cls.server = types.SimpleNamespace(bootstrap=f'{host}:{port}')
        cls.selection = ('-b', cls.server.bootstrap)

    def test_topics_records_and_settings(self):
        self.ctl('topic', 'create', 'orders:3', '--config', 'retention.ms=99999999')
        self.assertRegex(self.ctl('topic', 'list'), r'orders +3 +1 +in sync')

        lines = ''.join(f'{number}:value {number}\n' for number in range(1000))
        self.ctl('produce', 'orders', '--key-separator', ':', '--compression', 'zstd', stdin=lines)
        read = self.ctl('consume', 'orders', '--format', r'%k:%s\n').splitlines()
        self.assertEqual(sorted(read), sorted(lines.splitlines()))

        for resource in (['topic', 'orders'], ['broker', '1'], ['cluster']):
            key = 'retention.ms' if resource[0] == 'topic' else 'log.retention.ms'
            self.ctl('config', 'set', *resource, f'{key}=88888888')
            until(lambda: '88888888' in self.ctl('config', 'describe', *resource), 'the change is applied')
            self.ctl('config', 'unset', *resource, key)

        self.assertIn('no.such', self.ctl('config', 'set', 'topic', 'orders', 'no.such=1', code=1))
        self.ctl('topic', 'delete', 'orders', '--yes')

    def test_a_kip_848_group_is_described_and_reset(self):
        self.create_filled_topic('stream')

        consumer = apache_kafka.start(
            'org.apache.kafka.tools.consumer.ConsoleConsumer',
            '--bootstrap-server',
            self.server.bootstrap,
            '--topic',
            'stream',
            '--group',
            'newer',
            '--from-beginning',
            '--command-property',
            'group.protocol=consumer',
            stdout=subprocess.PIPE,
        )
        self.addCleanup(consumer.kill)
        self.assertEqual([consumer.stdout.readline() for _ in range(10)], [b'x\n'] * 10)
        group = json.loads(self.ctl('group', 'describe', 'newer', '-o', 'json'))[0]
        self.assertEqual(
            [(item['topic'], item['member']) for item in group['partitions']],
            [('stream', group['members'][0]['id'])],
        )
        self.assertIn('consumer', self.ctl('group', 'list'))

        consumer.terminate()
        consumer.communicate(timeout=30)

        self.ctl('group', 'reset', 'newer', '--shift-by', '-3', '--yes')
        self.assertRegex(self.ctl('group', 'describe', 'newer'), r'(?m)^stream +0 +7 +10 +3$')


if __name__ == '__main__':
    if reason := apache_kafka.missing():
        apache_kafka.skip_or_fail(reason)
    unittest.main(warnings='ignore')
