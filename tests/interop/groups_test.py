#!/usr/bin/env python3
"""Real consumers with subscribe(): they share a topic, one comes and one goes, their coordinator is killed; every record is
read, and whoever starts again goes on from the last commit.
"""
import collections
import subprocess
import threading
import unittest

import confluent_kafka
import kafka
import kafka.admin

import clients
import survivor
from server import serve

PARTITIONS = 6
PATIENCE = 60
FAST = {'session.timeout.ms': 6000, 'heartbeat.interval.ms': 500}


class Member(threading.Thread):
    """A consumer that reads, and commits what it has read, until it is told to leave. `died`: it did so unasked."""

    def __init__(self, group, **settings):
        super().__init__(daemon=True)
        self.group, self.settings = group, settings
        self.seen = collections.Counter()  # (partition, offset)
        self.owned = set()
        self.leaving = threading.Event()
        self.died = None
        self.start()

    def run(self):
        try:
            self.consume()
        except Exception as error:  # pylint: disable=broad-except
            self.died = error

    def leave(self):
        self.leaving.set()
        self.join(PATIENCE)
        if self.died:
            raise self.died


class ConfluentMember(Member):
    """librdkafka."""

    @staticmethod
    def commit(consumer):
        """Whether it was acknowledged. One at a time: of several under way, an older one may be sent again after a newer."""
        try:
            return not any(part.error for part in consumer.commit(asynchronous=False))
        except confluent_kafka.KafkaException as refused:
            return refused.args[0].code() == confluent_kafka.KafkaError._NO_OFFSET

    def consume(self):
        consumer = confluent_kafka.Consumer({
            'bootstrap.servers': self.group.bootstrap, 'group.id': self.group.name, 'auto.offset.reset': 'earliest',
            'enable.auto.commit': False, 'log_level': 0, **FAST, **self.settings})
        cooperative = self.settings.get('partition.assignment.strategy') == 'cooperative-sticky'

        def assigned(_, parts):
            numbers = {part.partition for part in parts}
            self.owned = self.owned | numbers if cooperative else numbers
            self.group.tell()

        def revoked(_, parts):
            self.owned = self.owned - {part.partition for part in parts}

        consumer.subscribe([self.group.topic], on_assign=assigned, on_revoke=revoked)
        settled = True
        while not (self.leaving.is_set() and settled):
            for message in consumer.consume(500, 0.1):
                if not message.error():
                    self.seen[message.partition(), message.offset()] += 1
                    settled = False
            self.group.tell()
            settled = settled or self.commit(consumer)
        consumer.close()


class KafkaPythonMember(Member):
    """The pure Python client, with its old request versions."""

    def consume(self):
        consumer = kafka.KafkaConsumer(
            bootstrap_servers=self.group.bootstrap, group_id=self.group.name, auto_offset_reset='earliest',
            enable_auto_commit=True, auto_commit_interval_ms=200, session_timeout_ms=6000, heartbeat_interval_ms=500,
            **self.settings)
        consumer.subscribe([self.group.topic])
        while not self.leaving.is_set():
            for part, messages in consumer.poll(100).items():
                for message in messages:
                    self.seen[part.partition, message.offset] += 1
            self.owned = {part.partition for part in consumer.assignment()}
            self.group.tell()
        consumer.close()


class Group:
    """A topic with records, and the group that reads it."""

    def __init__(self, test, name, replicas=3):
        self.test, self.name, self.topic = test, name, f'read-by-{name}'
        self.bootstrap = test.server.bootstrap
        self.written = 0
        self.news = threading.Condition()
        survivor.create(test.server, self.topic, PARTITIONS, replicas)

    def produce(self, count):
        """`count` more records in every partition."""
        for partition in range(PARTITIONS):
            records = [(b'%d' % partition, b'%d' % number, []) for number in range(count)]
            clients.Confluent.produce(self.test.server, self.topic, records, partition=partition)
        self.written += count

    def until(self, what, condition):
        with self.news:
            self.test.assertTrue(self.news.wait_for(condition, PATIENCE), f'{self.name}: {what}')

    def tell(self):
        """A member has read or owns something else."""
        with self.news:
            self.news.notify_all()

    def until_read(self, *members):
        def all_read():
            seen = set().union(*(member.seen for member in members))
            return len(seen) == PARTITIONS * self.written
        self.until(f'all {PARTITIONS * self.written} records are read', all_read)

    def until_shared(self, *members):
        def shared():
            owned = [number for member in members for number in member.owned]
            return all(member.owned for member in members) and sorted(owned) == list(range(PARTITIONS))
        self.until('every partition has one owner', shared)

    def committed(self):
        """The sum of what is committed."""
        consumer = confluent_kafka.Consumer({'bootstrap.servers': self.bootstrap, 'group.id': self.name, 'log_level': 0})
        parts = [confluent_kafka.TopicPartition(self.topic, number) for number in range(PARTITIONS)]
        found = consumer.committed(parts, timeout=PATIENCE)
        consumer.close()
        return sum(max(0, part.offset) for part in found)

    def coordinator(self):
        return survivor.coordinator(self.test.server, self.name)


class Groups(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls)

    def share_and_go_on(self, group, make):
        """Two share, one leaves, a third goes on from the commits."""
        group.produce(50)
        first = make(group)
        group.until_read(first)
        second = make(group)
        group.until_shared(first, second)
        group.produce(50)
        group.until_read(first, second)
        second.leave()
        group.until_shared(first)
        first.leave()
        self.assertEqual(group.committed(), PARTITIONS * group.written)
        group.produce(5)
        third = make(group)
        group.until('the new records are read', lambda: len(third.seen) >= PARTITIONS * 5)
        third.leave()
        self.assertEqual(min(offset for _, offset in third.seen), 100, 'nothing is read twice')

    def test_members_share_a_topic_and_go_on_from_the_last_commit(self):
        for make in (ConfluentMember, KafkaPythonMember):
            with self.subTest(client=make.__name__):
                self.share_and_go_on(Group(self, f'share-{make.__name__.lower()}'), make)

    def test_cooperative_members_keep_what_they_need_not_give_away(self):
        group = Group(self, 'cooperative')
        self.share_and_go_on(group, lambda owner: ConfluentMember(
            owner, **{'partition.assignment.strategy': 'cooperative-sticky'}))

    def test_a_killed_coordinator_loses_no_commit_and_no_record(self):
        for make in (ConfluentMember, KafkaPythonMember):
            with self.subTest(client=make.__name__):
                group = Group(self, f'killed-{make.__name__.lower()}')
                members = [make(group), make(group)]
                group.produce(20)
                group.until_read(*members)
                group.until_shared(*members)
                for _ in range(2):
                    before = group.committed()
                    broker = str(group.coordinator())
                    survivor.do(self, self.data_dir, 'broker', 'kill', broker)
                    group.produce(20)
                    group.until_read(*members)
                    self.assertNotEqual(str(group.coordinator()), broker)
                    self.assertGreaterEqual(group.committed(), before)
                    survivor.do(self, self.data_dir, 'broker', 'start', broker)
                    survivor.await_whole(self, self.data_dir)
                for member in members:
                    member.leave()
                self.assertEqual(group.committed(), PARTITIONS * group.written)

    def test_a_static_member_that_restarts_moves_no_partition(self):
        group = Group(self, 'static')
        settings = {'group.instance.id': 'one', 'session.timeout.ms': 30000}
        first, second = ConfluentMember(group, **settings), ConfluentMember(group)
        group.until_shared(first, second)
        kept = set(second.owned)
        first.leave()
        again = ConfluentMember(group, **settings)
        group.until_shared(again, second)
        self.assertEqual(second.owned, kept)
        again.leave()
        second.leave()

    def test_kcat_reads_as_a_balanced_consumer(self):
        group = Group(self, 'kcat')
        group.produce(10)
        done = subprocess.run(['kcat', '-b', self.server.bootstrap, '-q', '-X', 'auto.offset.reset=earliest', '-c',
                               str(PARTITIONS * 10), '-G', group.name, group.topic], capture_output=True, timeout=60, check=True)
        self.assertEqual(len(done.stdout.splitlines()), PARTITIONS * 10)
        self.assertEqual(group.committed(), PARTITIONS * 10)

    def test_tools_list_describe_and_delete_groups(self):
        group = Group(self, 'described')
        member = ConfluentMember(group, **{'client.id': 'reader'})
        group.produce(3)
        group.until_read(member)
        client = kafka.admin.KafkaAdminClient(bootstrap_servers=self.server.bootstrap)
        self.assertIn((group.name, 'consumer'), client.list_consumer_groups())
        described = client.describe_consumer_groups([group.name])[0]
        self.assertEqual((described.state, described.protocol_type), ('Stable', 'consumer'))
        self.assertEqual([one.client_id for one in described.members], ['reader'])
        member.leave()
        offsets = client.list_consumer_group_offsets(group.name)
        self.assertEqual([where.offset for where in offsets.values()], [3] * PARTITIONS)
        self.assertEqual([error.errno for _, error in client.delete_consumer_groups([group.name])], [0])
        self.assertEqual(client.list_consumer_group_offsets(group.name), {})
        client.close()


if __name__ == '__main__':
    unittest.main(warnings='ignore')
