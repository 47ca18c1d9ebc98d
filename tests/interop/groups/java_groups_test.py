"""Tests groups with the Java consumer and Kafka's tools: coordinator failover, kafka-consumer-groups and the
__consumer_offsets format.

The test is skipped (exit code 77) if Java, Maven or the network is unavailable. In CI (CI=true), it fails
instead.
"""

import collections
import json
import pathlib
import re
import subprocess
import unittest

from harness import apache_kafka, clients, fault_harness
from harness.consumer_groups import PARTITIONS, Group, Member
from harness.control import await_settled
from harness.server import die_with_parent, serve


class JavaMember(Member):
    """A member that runs VerifiableConsumer, which prints assignments, records and commits as JSON lines."""

    def __init__(self, group, protocol='classic'):
        settings = (
            ['--session-timeout', '6000'] if protocol == 'classic' else []
        )  # With KIP-848, the broker sets the session timeout.
        self.process = subprocess.Popen(
            apache_kafka.java(
                'org.apache.kafka.tools.VerifiableConsumer',
                '--bootstrap-server',
                group.bootstrap,
                '--topic',
                group.topic,
                '--group-id',
                group.name,
                '--group-protocol',
                protocol,
                '--reset-policy',
                'earliest',
                *settings,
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
            parts = {part['partition'] for part in event.get('partitions', []) if 'partition' in part}

            if event['name'] == 'partitions_assigned':
                self.assigned = self.assigned | parts
            elif event['name'] == 'partitions_revoked':
                self.assigned = self.assigned - parts
            elif event['name'] == 'records_consumed':
                for part in event['partitions']:
                    self.seen.update(
                        collections.Counter(
                            (part['partition'], offset)
                            for offset in range(part['minOffset'], part['maxOffset'] + 1)
                        )
                    )

            self.group.notify()

    def leave(self):
        self.process.terminate()
        super().leave()
        self.process.wait()
        self.process.stdout.close()


class JavaGroups(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls)

    def groups(self, *args):
        return apache_kafka.tool(self.server.bootstrap, 'consumer.group.ConsumerGroupCommand', *args)

    def test_two_members_continue_when_their_coordinator_is_killed(self):
        for protocol in ('classic', 'consumer'):
            with self.subTest(protocol=protocol):
                self.check_coordinator_failover(protocol)

    def check_coordinator_failover(self, protocol):
        group = Group(self, f'java-{protocol}')
        group.produce(20)
        members = [JavaMember(group, protocol), JavaMember(group, protocol)]
        group.await_balanced(*members)
        group.await_consumed(*members)

        broker = str(group.coordinator())
        fault_harness.run_ctl(self, self.data_dir, 'fault', 'broker', 'kill', broker)
        group.produce(20)
        group.await_consumed(*members)

        fault_harness.run_ctl(self, self.data_dir, 'fault', 'broker', 'start', broker)
        await_settled(self.data_dir)

        for member in members:
            member.leave()
        self.assertEqual(group.committed(), PARTITIONS * group.written)

    def test_the_consumer_groups_tool_lists_resets_and_deletes(self):
        group = Group(self, 'tools')
        group.produce(10)
        clients.confluent_kafka.Consumer(
            {'bootstrap.servers': group.bootstrap, 'group.id': group.name}
        ).commit(offsets=[clients.confluent_kafka.TopicPartition(group.topic, 0, 7)], asynchronous=False)

        self.assertRegex(self.groups('--list', '--state'), rf'{group.name} +Empty')
        self.assertRegex(self.groups('--describe', '--group', group.name), rf'{group.topic} +0 +7 +10 +3 ')

        self.groups(
            '--group', group.name, '--topic', group.topic, '--reset-offsets', '--to-offset', '4', '--execute'
        )
        self.assertEqual(group.committed(), 4 * PARTITIONS)

        self.groups('--delete-offsets', '--group', group.name, '--topic', f'{group.topic}:0')
        self.assertEqual(group.committed(), 4 * (PARTITIONS - 1))

        self.groups('--delete', '--group', group.name)
        self.assertNotIn(group.name, self.groups('--list'))

    def test_members_change_their_protocol_one_by_one(self):
        group = Group(self, 'rolling')
        group.produce(10)
        members = [JavaMember(group), JavaMember(group)]
        group.await_balanced(*members)

        for protocol in ('consumer', 'classic'):
            for _ in range(2):
                members.append(JavaMember(group, protocol))
                group.await_balanced(*members)
                members.pop(0).leave()
                group.await_balanced(*members)
                group.produce(5)
            self.assertRegex(
                self.groups('--list', '--type', protocol, '--state'), rf'(?i){group.name} +{protocol} '
            )

        for member in members:
            member.leave()
        self.assertEqual(group.committed(), PARTITIONS * group.written)

    def test_tools_describe_a_kip_848_group(self):
        group = Group(self, 'assigned')
        group.produce(10)
        member = JavaMember(group, 'consumer')
        group.await_consumed(member)

        self.assertRegex(
            self.groups('--list', '--type', 'consumer', '--state'), rf'{group.name} +Consumer +Stable'
        )
        self.assertRegex(self.groups('--describe', '--group', group.name), rf'{group.topic} +0 +10 +10 +0 ')
        self.assertRegex(self.groups('--describe', '--group', group.name, '--state'), r' uniform +Stable +1')
        self.assertRegex(
            self.groups('--describe', '--group', group.name, '--members', '--verbose'),
            rf'{group.topic}:0,1,2,3,4,5',
        )
        self.assertLessEqual({3, 5, 6, 7, 8}, self.dumped_groups())

        member.leave()
        group.until(
            'the last member has left',
            lambda: 'Empty' in self.groups('--list', '--state', '--type', 'consumer'),
        )

        self.groups('--delete', '--group', group.name)
        self.assertNotIn(group.name, self.groups('--list'))

    def dumped_groups(self):
        """The types of records (CoordinatorRecordType) that Kafka's dump tool decodes."""
        files = [
            str(path) for path in pathlib.Path(self.data_dir).glob('broker-1/__consumer_offsets-*/*.log')
        ]
        done = subprocess.run(
            [
                'java',
                '-Xmx256m',
                '-cp',
                f'{apache_kafka.JARS}/*',
                'org.apache.kafka.tools.DumpLogSegments',
                '--offsets-decoder',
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

    def test_kafkas_formatter_reads_the_offsets(self):
        group = Group(self, 'formatted')
        consumer = clients.confluent_kafka.Consumer(
            {'bootstrap.servers': group.bootstrap, 'group.id': group.name}
        )
        where = clients.confluent_kafka.TopicPartition(group.topic, 2, 5)
        consumer.commit(offsets=[where], asynchronous=False)

        ends = {
            partition: consumer.get_watermark_offsets(
                clients.confluent_kafka.TopicPartition('__consumer_offsets', partition)
            )[1]
            for partition in consumer.list_topics('__consumer_offsets')
            .topics['__consumer_offsets']
            .partitions
        }
        # With --partition, the tool joins no group, whose records would count too.
        text = ''.join(
            apache_kafka.tool(
                group.bootstrap,
                'consumer.ConsoleConsumer',
                '--topic',
                '__consumer_offsets',
                '--from-beginning',
                '--partition',
                str(partition),
                '--max-messages',
                str(end),
                '--formatter',
                'org.apache.kafka.tools.consumer.OffsetsMessageFormatter',
            )
            for partition, end in ends.items()
            if end
        )

        records = [json.loads(line) for line in text.replace('}{"key"', '}\n{"key"').splitlines() if line]
        found = [
            record['value']['data']['offset']
            for record in records
            if record['key']['data'] == {'group': group.name, 'topic': group.topic, 'partition': 2}
        ]
        self.assertEqual(found, [5])


if __name__ == '__main__':
    if reason := apache_kafka.missing():
        apache_kafka.skip_or_fail(reason)
    unittest.main(warnings='ignore')
