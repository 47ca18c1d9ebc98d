"""Tests consumer groups with real clients: members join and leave, and their coordinator is killed.

Every record must be consumed, and a new member must resume from the last commit.
"""

import subprocess
import unittest

import confluent_kafka
import kafka
import kafka.admin

from harness import fault_harness
from harness.consumer_groups import PARTITIONS, Group, Member
from harness.control import await_settled
from harness.server import serve

FAST = {'session.timeout.ms': 6000, 'heartbeat.interval.ms': 500}


class ConfluentMember(Member):
    """A member that uses librdkafka."""

    @staticmethod
    def commit(consumer):
        """Returns whether the commit succeeded. It is synchronous, because a retried older commit could
        overwrite a newer one.
        """
        try:
            return not any(part.error for part in consumer.commit(asynchronous=False))
        except confluent_kafka.KafkaException as refused:
            return refused.args[0].code() == confluent_kafka.KafkaError._NO_OFFSET

    def consume(self):
        consumer = confluent_kafka.Consumer(
            {
                'bootstrap.servers': self.group.bootstrap,
                'group.id': self.group.name,
                'auto.offset.reset': 'earliest',
                'enable.auto.commit': False,
                'log_level': 0,
                **FAST,
                **self.settings,
            }
        )
        cooperative = self.settings.get('partition.assignment.strategy') == 'cooperative-sticky'

        def assigned(_, parts):
            numbers = {part.partition for part in parts}
            self.assigned = self.assigned | numbers if cooperative else numbers
            self.group.notify()

        def revoked(_, parts):
            self.assigned = self.assigned - {part.partition for part in parts}

        consumer.subscribe([self.group.topic], on_assign=assigned, on_revoke=revoked)
        settled = True
        while not (self.leaving.is_set() and settled):
            for message in consumer.consume(500, 0.1):
                if not message.error():
                    self.seen[message.partition(), message.offset()] += 1
                    settled = False
            self.group.notify()
            settled = settled or self.commit(consumer)

        consumer.close()


class KafkaPythonMember(Member):
    """The pure Python client, with its old request versions."""

    def consume(self):
        consumer = kafka.KafkaConsumer(
            bootstrap_servers=self.group.bootstrap,
            group_id=self.group.name,
            auto_offset_reset='earliest',
            enable_auto_commit=True,
            auto_commit_interval_ms=200,
            session_timeout_ms=6000,
            heartbeat_interval_ms=500,
            **self.settings,
        )
        consumer.subscribe([self.group.topic])

        while not self.leaving.is_set():
            for part, messages in consumer.poll(100).items():
                for message in messages:
                    self.seen[part.partition, message.offset] += 1
            self.assigned = {part.partition for part in consumer.assignment()}
            self.group.notify()

        consumer.close()


class Groups(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls)

    def check_rebalance_and_resume(self, group, make):
        """Two members share the topic and leave. A third resumes from their commits."""
        group.produce(50)
        first = make(group)
        group.await_consumed(first)

        second = make(group)
        group.await_balanced(first, second)
        group.produce(50)
        group.await_consumed(first, second)

        second.leave()
        group.await_balanced(first)
        first.leave()
        self.assertEqual(group.committed(), PARTITIONS * group.written)

        group.produce(5)
        third = make(group)
        group.until('the new records are read', lambda: len(third.seen) >= PARTITIONS * 5)
        third.leave()
        self.assertEqual(min(offset for _, offset in third.seen), 100, 'nothing is read twice')

    def test_members_share_a_topic_and_resume_from_the_last_commit(self):
        for make in (ConfluentMember, KafkaPythonMember):
            with self.subTest(client=make.__name__):
                self.check_rebalance_and_resume(Group(self, f'share-{make.__name__.lower()}'), make)

    def test_cooperative_members_share_a_topic_and_resume_from_the_last_commit(self):
        group = Group(self, 'cooperative')
        self.check_rebalance_and_resume(
            group,
            lambda member_group: ConfluentMember(
                member_group, **{'partition.assignment.strategy': 'cooperative-sticky'}
            ),
        )

    def test_a_killed_coordinator_loses_no_commit_and_no_record(self):
        for make in (ConfluentMember, KafkaPythonMember):
            with self.subTest(client=make.__name__):
                group = Group(self, f'killed-{make.__name__.lower()}')
                members = [make(group), make(group)]

                group.produce(20)
                group.await_consumed(*members)
                group.await_balanced(*members)

                for _ in range(2):
                    before = group.committed()
                    broker = str(group.coordinator())

                    fault_harness.run_ctl(self, self.data_dir, 'fault', 'broker', 'kill', broker)
                    group.produce(20)
                    group.await_consumed(*members)
                    self.assertNotEqual(str(group.coordinator()), broker)
                    self.assertGreaterEqual(group.committed(), before)

                    fault_harness.run_ctl(self, self.data_dir, 'fault', 'broker', 'start', broker)
                    await_settled(self.data_dir)

                for member in members:
                    member.leave()
                self.assertEqual(group.committed(), PARTITIONS * group.written)

    def test_a_static_member_that_restarts_moves_no_partition(self):
        group = Group(self, 'static')
        settings = {'group.instance.id': 'one', 'session.timeout.ms': 30000}
        first, second = ConfluentMember(group, **settings), ConfluentMember(group)
        group.await_balanced(first, second)
        kept = set(second.assigned)

        first.leave()
        again = ConfluentMember(group, **settings)
        group.await_balanced(again, second)
        self.assertEqual(second.assigned, kept)

        again.leave()
        second.leave()

    def test_kcat_reads_as_a_balanced_consumer(self):
        group = Group(self, 'kcat')
        group.produce(10)
        done = subprocess.run(
            [
                'kcat',
                '-b',
                self.server.bootstrap,
                '-q',
                '-X',
                'auto.offset.reset=earliest',
                '-c',
                str(PARTITIONS * 10),
                '-G',
                group.name,
                group.topic,
            ],
            capture_output=True,
            timeout=60,
            check=True,
        )
        self.assertEqual(len(done.stdout.splitlines()), PARTITIONS * 10)
        self.assertEqual(group.committed(), PARTITIONS * 10)

    def test_tools_list_describe_and_delete_groups(self):
        group = Group(self, 'described')
        member = ConfluentMember(group, **{'client.id': 'reader'})
        group.produce(3)
        group.await_consumed(member)

        client = kafka.admin.KafkaAdminClient(bootstrap_servers=self.server.bootstrap)
        self.assertIn((group.name, 'consumer'), client.list_consumer_groups())
        described = client.describe_consumer_groups([group.name])[0]
        self.assertEqual((described.state, described.protocol_type), ('Stable', 'consumer'))
        self.assertEqual([item.client_id for item in described.members], ['reader'])

        member.leave()
        offsets = client.list_consumer_group_offsets(group.name)
        self.assertEqual([where.offset for where in offsets.values()], [3] * PARTITIONS)

        self.assertEqual([error.errno for _, error in client.delete_consumer_groups([group.name])], [0])
        self.assertEqual(client.list_consumer_group_offsets(group.name), {})
        client.close()


if __name__ == '__main__':
    unittest.main(warnings='ignore')
