"""Tests share groups (KIP-932) with the Java share consumer and Kafka's tools: record sharing, coordinator
failover, offset administration and the stored state's format.

The test is skipped (exit code 77) if Java, Maven or the network is unavailable. In CI (CI=true), it fails
instead.
"""

import collections
import json
import pathlib
import re
import subprocess
import unittest

from harness import apache_kafka, fault_harness
from harness.consumer_groups import PARTITIONS, Group, Member
from harness.control import await_settled, ctl
from harness.server import die_with_parent, serve


class ShareMember(Member):
    """A member that runs VerifiableShareConsumer, which prints records and acknowledgements as JSON lines."""

    def __init__(self, group):
        self.acknowledged = collections.Counter()
        self.process = subprocess.Popen(
            apache_kafka.java(
                'org.apache.kafka.tools.VerifiableShareConsumer',
                '--bootstrap-server',
                group.bootstrap,
                '--topic',
                group.topic,
                '--group-id',
                group.name,
                '--acknowledgement-mode',
                'sync',
                '--offset-reset-strategy',
                'earliest',
            ),
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            text=True,
            preexec_fn=die_with_parent,
        )
        super().__init__(group)

    def consume(self):
        for line in self.process.stdout:
            event = json.loads(line)
            counter = {'records_consumed': self.seen, 'offsets_acknowledged': self.acknowledged}.get(
                event['name']
            )
            if counter is not None and event.get('success', True):
                counter.update(
                    collections.Counter(
                        (part['partition'], offset)
                        for part in event['partitions']
                        for offset in part['offsets']
                    )
                )
            self.group.notify()

    def leave(self):
        self.process.terminate()
        super().leave()
        self.process.wait()
        self.process.stdout.close()


def all_acknowledged(group, *members):
    group.until(
        f'all {PARTITIONS * group.written} records are acknowledged',
        lambda: len(set().union(*(member.acknowledged for member in members))) == PARTITIONS * group.written,
    )


class JavaShares(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls)

    def shares(self, *args):
        return apache_kafka.tool(self.server.bootstrap, 'consumer.group.ShareGroupCommand', *args)

    def test_members_share_records_and_each_is_acknowledged_once(self):
        group = Group(self, 'sharing')
        members = [ShareMember(group), ShareMember(group)]

        group.produce(50)
        all_acknowledged(group, *members)
        twice = sum((member.acknowledged for member in members), collections.Counter())
        self.assertEqual(max(twice.values()), 1)

        for member in members:
            member.leave()

        group.produce(10)  # A later member gets only unacknowledged records.
        last = ShareMember(group)
        group.until('the new records are read', lambda: len(last.acknowledged) == 10 * PARTITIONS)
        self.assertTrue(all(offset >= 50 for _, offset in last.seen))
        last.leave()

    def test_members_continue_when_brokers_are_killed(self):
        group = Group(self, 'surviving')
        members = [ShareMember(group), ShareMember(group)]
        group.produce(20)
        all_acknowledged(group, *members)

        for broker in ('1', '2', '3'):
            fault_harness.run_ctl(self, self.data_dir, 'fault', 'broker', 'kill', broker)
            group.produce(20)
            all_acknowledged(group, *members)
            fault_harness.run_ctl(self, self.data_dir, 'fault', 'broker', 'start', broker)
            await_settled(self.data_dir)

        for member in members:
            member.leave()

    def test_the_share_groups_tool_describes_resets_and_deletes(self):
        group = Group(self, 'described')
        group.produce(10)
        member = ShareMember(group)
        all_acknowledged(group, member)

        self.assertRegex(self.shares('--list', '--state'), rf'{group.name} +Stable')
        self.assertRegex(
            self.shares('--describe', '--group', group.name, '--members'),
            rf'{group.name} .* {PARTITIONS} +{group.topic}:0,1,2,3,4,5',
        )

        member.leave()
        group.until(
            'the last member has left',
            lambda: re.search(rf'{group.name} +Empty', self.shares('--list', '--state')),
        )
        self.assertRegex(self.shares('--describe', '--group', group.name), rf'{group.topic} +0 +10 +0')

        self.shares(
            '--group', group.name, '--topic', group.topic, '--reset-offsets', '--to-earliest', '--execute'
        )
        self.assertRegex(self.shares('--describe', '--group', group.name), rf'{group.topic} +0 +0 ')

        again = ShareMember(group)
        all_acknowledged(group, again)
        again.leave()
        group.until(
            'the last member has left',
            lambda: re.search(rf'{group.name} +Empty', self.shares('--list', '--state')),
        )

        self.shares('--delete-offsets', '--group', group.name, '--topic', group.topic)
        self.assertNotIn(group.topic, self.shares('--describe', '--group', group.name))

        self.shares('--delete', '--group', group.name)
        self.assertNotIn(group.name, self.shares('--list'))

    def test_ripariumctl_describes_resets_and_deletes_share_groups(self):
        group = Group(self, 'listed')
        group.produce(10)
        member = ShareMember(group)
        all_acknowledged(group, member)

        self.assertRegex(self.ctl('list'), rf'(?m)^{group.name} +Stable +share +1 +0$')
        self.assertRegex(self.ctl('describe', group.name), rf'(?m)^{group.topic} +0 +10 +10 +0 ')

        member.leave()
        group.until('the last member has left', lambda: re.search(rf'{group.name} +Empty', self.ctl('list')))

        self.ctl('reset', group.name, '--to-offset', '4', '--yes')
        self.assertRegex(self.ctl('list'), rf'(?m)^{group.name} +Empty +share +0 +{6 * PARTITIONS}$')

        self.ctl('delete', group.name, '--yes')
        self.assertNotIn(group.name, self.ctl('list'))

    def ctl(self, *args):
        code, stdout, stderr = ctl(self.data_dir, 'group', *args)
        self.assertEqual(code, 0, (args, stderr))
        return stdout

    def test_kafkas_dump_tool_reads_the_share_group_state(self):
        group = Group(self, 'dumped')
        group.produce(10)
        member = ShareMember(group)
        all_acknowledged(group, member)
        self.assertLessEqual({10, 11, 12, 13, 14, 15}, self.dumped('__consumer_offsets', '--offsets-decoder'))
        self.assertLessEqual({0, 1}, self.dumped('__share_group_state', '--share-group-state-decoder'))
        member.leave()

    def dumped(self, topic, decoder):
        """The types of records (CoordinatorRecordType) that the tool decodes."""
        files = [str(path) for path in pathlib.Path(self.data_dir).glob(f'broker-*/{topic}-*/*.log')]
        done = subprocess.run(
            [
                'java',
                '-Xmx256m',
                '-cp',
                f'{apache_kafka.JARS}/*',
                'org.apache.kafka.tools.DumpLogSegments',
                decoder,
                '--files',
                ','.join(files),
            ],
            capture_output=True,
            text=True,
            timeout=120,
            check=True,
        )
        self.assertNotRegex(done.stdout + done.stderr, r'(?i)exception|could not')
        return set(map(int, re.findall(r'"type":"(\d+)"', done.stdout)))


if __name__ == '__main__':
    if reason := apache_kafka.missing():
        apache_kafka.skip_or_fail(reason)
    unittest.main(warnings='ignore')
