"""A consumer group whose members are threads with real clients."""

import collections
import threading

import confluent_kafka

from harness import clients, fault_harness

PARTITIONS = 6
TIMEOUT = 60


class Member(threading.Thread):
    """A consumer thread that consumes and commits until leave() is called. `error` holds the exception that
    ended it early.
    """

    def __init__(self, group, **settings):
        super().__init__(daemon=True)
        self.group, self.settings = group, settings
        self.seen = collections.Counter()  # (partition, offset)
        self.assigned = set()
        self.leaving = threading.Event()
        self.error = None
        self.start()

    def run(self):
        try:
            self.consume()
        except Exception as error:  # pylint: disable=broad-except
            self.error = error

    def leave(self):
        self.leaving.set()
        self.join(TIMEOUT)
        if self.error:
            raise self.error


class Group:
    """A topic and the consumer group that reads it."""

    def __init__(self, test, name, replicas=3):
        self.test, self.name, self.topic = test, name, f'read-by-{name}'
        self.bootstrap = test.server.bootstrap
        self.written = 0
        self.changed = threading.Condition()
        fault_harness.create(test.server, self.topic, PARTITIONS, replicas)

    def produce(self, count):
        """Produces `count` records to every partition."""
        for partition in range(PARTITIONS):
            records = [(b'%d' % partition, b'%d' % number, []) for number in range(count)]
            clients.Confluent.produce(self.test.server, self.topic, records, partition=partition)
        self.written += count

    def until(self, what, condition):
        with self.changed:
            self.test.assertTrue(self.changed.wait_for(condition, TIMEOUT), f'{self.name}: {what}')

    def notify(self):
        """Wakes waiters after a member has consumed records or its assignment has changed."""
        with self.changed:
            self.changed.notify_all()

    def await_consumed(self, *members):
        def all_read():
            seen = set().union(*(member.seen for member in members))
            return len(seen) == PARTITIONS * self.written

        self.until(f'all {PARTITIONS * self.written} records are read', all_read)

    def await_balanced(self, *members):
        def shared():
            owned = [number for member in members for number in member.assigned]
            return all(member.assigned for member in members) and sorted(owned) == list(range(PARTITIONS))

        self.until('every partition has one owner', shared)

    def committed(self):
        """Returns the sum of the committed offsets."""
        consumer = confluent_kafka.Consumer(
            {'bootstrap.servers': self.bootstrap, 'group.id': self.name, 'log_level': 0}
        )
        parts = [confluent_kafka.TopicPartition(self.topic, number) for number in range(PARTITIONS)]
        found = consumer.committed(parts, timeout=TIMEOUT)
        consumer.close()
        return sum(max(0, part.offset) for part in found)

    def coordinator(self):
        return fault_harness.coordinator(self.test.server, self.name)
