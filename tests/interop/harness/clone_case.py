"""Clones a cluster with an uneven placement through a context, and compares what a fault does to both."""

import pathlib
import unittest

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

from harness.server import Folder, Server, run_cli
from harness.waiting import until, until_equal


class Observer:
    """Looks at a cluster as a client does. `ids` has its broker IDs, and the results use their positions."""

    def __init__(self, bootstrap, ids):
        self.bootstrap, self.ids = bootstrap, ids
        self.settings = {'bootstrap.servers': bootstrap, 'log_level': 0}

    def partitions(self):
        """Returns the leader, the replicas and the ISR of each partition. The leader is None while it is
        offline.
        """
        position = {broker: index for index, broker in enumerate(self.ids)}
        return {
            (name, index): (
                position.get(partition.leader),
                [position[broker] for broker in partition.replicas],
                {position[broker] for broker in partition.isrs} if partition.leader >= 0 else None,
            )
            for name, topic in AdminClient(self.settings).list_topics(timeout=60).topics.items()
            for index, partition in topic.partitions.items()
            if not name.startswith('__riparium')
        }

    def await_recovery(self):
        until(lambda: all(isr == set(ids) for _, ids, isr in self.partitions().values()), 'all are in sync')
        run_cli('topic', 'elect-leaders', '-b', self.bootstrap)
        until(lambda: all(it == ids[0] for it, ids, _ in self.partitions().values()), 'preferred leaders')

    def await_loss(self, position):
        def is_gone():
            states = self.partitions().values()
            return all(leader != position and position not in (isr or ()) for leader, _, isr in states)

        until(is_gone, 'the broker has left every partition')

    def refused_writes(self):
        """Returns the error of each partition that has a leader, but does not accept acks=all."""
        errors = {}

        def note(error, record):
            if error:
                errors[record.topic(), record.partition()] = error.name()

        producer = Producer({**self.settings, 'acks': 'all', 'retries': 0})
        for (topic, index), (leader, _, _) in self.partitions().items():
            if leader is not None and not topic.startswith('__'):
                producer.produce(topic, b'probe', partition=index, on_delivery=note)
        assert producer.flush(60) == 0
        return errors

    def lags(self, group):
        consumer = Consumer({**self.settings, 'group.id': group})
        commits = consumer.committed([TopicPartition('orders', index) for index in range(3)], 60)
        lags = [consumer.get_watermark_offsets(it, 60)[1] - it.offset for it in commits]
        consumer.close()
        return lags


class CloneCase(unittest.TestCase):
    """The original has four brokers, and min.insync.replicas=2."""

    REPLICAS = {
        'orders': [[3, 2, 0], [3, 0, 1], [2, 3, 1]],
        'pairs': [[3, 1], [0, 3], [1, 2]],
        'single': [[3], [3], [0], [1], [2]],
    }
    COMMITS = {'near': [100, 95, 92], 'far': [0, 50, 99]}

    @classmethod
    def fill(cls, original):
        admin = AdminClient(original.settings)
        topics = [
            NewTopic(name, len(lists), replica_assignment=[[original.ids[at] for at in it] for it in lists])
            for name, lists in cls.REPLICAS.items()
        ]
        for created in admin.create_topics(topics).values():
            created.result()

        producer = Producer({**original.settings, 'transactional.id': 'shop'})
        producer.init_transactions(60)
        producer = Producer(original.settings)
        for number in range(300):
            producer.produce('orders', str(number), partition=number % 3)
        assert producer.flush(60) == 0

        for group, offsets in cls.COMMITS.items():
            consumer = Consumer({**original.settings, 'group.id': group})
            positions = [TopicPartition('orders', *position) for position in enumerate(offsets)]
            consumer.committed(positions, 60)  # This waits until the coordinator has loaded.
            consumer.commit(offsets=positions, asynchronous=False)
            consumer.close()

    @classmethod
    def clone(cls, original, ids):
        """Sets `original`, `notes`, `server` and `twin`. `ids` are those that the clone must have."""
        cls.original, cls.folder = original, pathlib.Path(cls.enterClassContext(Folder()))
        run_cli('context', 'create', 'original', '-b', original.bootstrap)
        cls.addClassCleanup(run_cli, 'context', 'delete', 'original', '--yes')

        file = cls.folder / 'twin.yaml'
        cls.notes = run_cli('cluster', 'clone', '--from', 'original', file, '--records', 30).stderr
        cls.server = cls.enterClassContext(Server(str(file)))
        cls.twin = Observer(cls.server.bootstrap, ids)
        until_equal(cls.twin.partitions, original.partitions())

    def compare(self, *options, code=0):
        return run_cli('cluster', 'compare', 'original', self.server.ready['data_dir'], *options, code=code)

    def assert_same_lags(self):
        self.assertEqual(self.twin.lags('near'), [0, 5, 8])
        self.assertEqual(self.twin.lags('far'), [10, 10, 1])
        self.assertIn('behind the oldest copied record: far.', self.notes)

    def assert_same_effect_of_losing(self, position):
        """Call it after the broker was stopped or killed in both clusters."""
        self.original.await_loss(position)
        self.twin.await_loss(position)
        partitions = self.original.partitions()
        until_equal(self.twin.partitions, partitions)

        offline = {key for key, (leader, _, _) in partitions.items() if leader is None}
        alone = {('single', index) for index, it in enumerate(self.REPLICAS['single']) if it == [position]}
        self.assertEqual({key for key in offline if not key[0].startswith('__')}, alone)

        pairs = [index for index, replicas in enumerate(self.REPLICAS['pairs']) if position in replicas]
        refused = {('pairs', index): 'NOT_ENOUGH_REPLICAS' for index in pairs}
        until_equal(self.original.refused_writes, refused)
        until_equal(self.twin.refused_writes, refused)
        return offline
