"""Compares the handovers that the coordinator records, and that the window draws, with what the rebalance
callbacks of unmodified librdkafka, franz-go and Java clients log.
"""

import collections
import concurrent.futures
import json
import subprocess
import threading
import time
import unittest

import confluent_kafka

from harness import apache_kafka, clients, registries
from harness.server import die_with_parent, serve
from harness.waiting import until

PARTITIONS = 4
TOLERANCE_MS = 1500  # Half of the heartbeat interval.


class Member(threading.Thread):
    """Consumes the topic of its group's name, and logs (time, whether assigned, partitions)."""

    def __init__(self):
        super().__init__(daemon=True)
        self.log = []
        self.start()

    def owned(self):
        owned = set()
        for _, assigned, partitions in list(self.log):
            owned = owned | partitions if assigned else owned - partitions
        return owned


class Librdkafka(Member):
    def __init__(self, bootstrap, group, settings):
        self.topic, self.leaving = group, threading.Event()
        self.consumer = confluent_kafka.Consumer(
            {'bootstrap.servers': bootstrap, 'group.id': group, **settings}
        )
        super().__init__()

    def run(self):
        def logger(assigned):
            return lambda _, parts: self.log.append(
                (time.time() * 1000, assigned, {it.partition for it in parts})
            )

        self.consumer.subscribe([self.topic], on_assign=logger(True), on_revoke=logger(False))
        while not self.leaving.is_set():
            self.consumer.poll(0.1)
        self.consumer.close()

    def leave(self):
        self.leaving.set()
        self.join(60)


class Program(Member):
    """A process that prints its callbacks as VerifiableConsumer does."""

    def __init__(self, command):
        self.process = subprocess.Popen(
            command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True, preexec_fn=die_with_parent
        )
        super().__init__()

    def run(self):
        with self.process:
            for event in map(json.loads, self.process.stdout):
                if event['name'] in ('partitions_assigned', 'partitions_revoked'):
                    partitions = {it['partition'] for it in event['partitions']}
                    self.log.append((event['timestamp'], event['name'] == 'partitions_assigned', partitions))

    def leave(self):
        self.process.terminate()
        self.join(60)


def logged_changes(members):
    """By partition: the time of each change, and the index of the new reader or None."""
    changes = collections.defaultdict(list)
    for index, member in enumerate(members):
        for at, assigned, partitions in member.log:
            for partition in partitions:
                changes[partition].append((at, index if assigned else None))
    return {partition: sorted(it, key=lambda change: change[0]) for partition, it in changes.items()}


def recorded_changes(events, topic):
    """Like logged_changes(). The members are numbered in the order of their joining."""
    joined = [it['member'] for event in events for it in event['members'] if it['cause'] == 'joined']
    changes = collections.defaultdict(list)
    for event in events:
        start = event['time_ms'] - event['pause_ms']
        for handover in event['handovers']:
            for partition in handover['partitions'][topic]:
                if 'released_ms' in handover:
                    changes[partition].append((start + handover['released_ms'], None))
                if 'assigned_ms' in handover:
                    changes[partition].append(
                        (start + handover['assigned_ms'], joined.index(handover['member']))
                    )
    return changes


class Rebalances(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls, '--preset', 'dev')

    def events(self, group):
        events = map(json.loads, self.server.ctl('cluster', 'events').splitlines())
        return [it for it in events if it['event'] == 'group_rebalanced' and it['group'] == group]

    def check_join_and_leave(self, group, start_member):
        clients.create_topic(self.server, group, PARTITIONS)
        first = start_member(group)
        self.addCleanup(first.leave)
        until(lambda: len(first.owned()) == PARTITIONS, f'{group}: one member reads all')

        second = start_member(group)
        self.addCleanup(second.leave)
        until(lambda: len(first.owned()) == len(second.owned()) == PARTITIONS // 2, f'{group}: both read')
        first.leave()
        until(lambda: len(second.owned()) == PARTITIONS, f'{group}: the other reads all')
        until(lambda: any(it['cause'] == 'left' for e in self.events(group) for it in e['members']), group)

        logged, recorded = logged_changes([first, second]), recorded_changes(self.events(group), group)
        for partition in range(PARTITIONS):
            where = f'{group}-{partition}: logged {logged[partition]}, recorded {recorded[partition]}'
            self.assertEqual(
                [it[1] for it in logged[partition]], [it[1] for it in recorded[partition]], where
            )
            for (logged_at, _), (recorded_at, _) in zip(logged[partition], recorded[partition], strict=True):
                self.assertAlmostEqual(logged_at, recorded_at, delta=TOLERANCE_MS, msg=where)

    def check_all(self, starters):
        with concurrent.futures.ThreadPoolExecutor(len(starters)) as pool:
            list(pool.map(self.check_join_and_leave, starters, starters.values()))

    def test_librdkafka_and_franz_go(self):
        def librdkafka(settings):
            return lambda group: Librdkafka(self.server.bootstrap, group, settings)

        def franz(protocol):
            command = [registries.CACHE / 'go-peers', 'franz-member', self.server.bootstrap]
            return lambda group: Program([*command, group, protocol])

        self.check_all(
            {
                'c-range': librdkafka({}),
                'c-cooperative': librdkafka({'partition.assignment.strategy': 'cooperative-sticky'}),
                **{f'go-{it}': franz(it) for it in ('range', 'cooperative', 'consumer')},
            }
        )

    def test_java(self):
        def java(*options):
            return lambda group: Program(
                apache_kafka.java(
                    'org.apache.kafka.tools.VerifiableConsumer',
                    *(
                        '--bootstrap-server',
                        self.server.bootstrap,
                        '--topic',
                        group,
                        '--group-id',
                        group,
                        *options,
                    ),
                )
            )

        cooperative = 'org.apache.kafka.clients.consumer.CooperativeStickyAssignor'
        self.check_all(
            {
                'java-range': java('--group-protocol', 'classic'),
                'java-cooperative': java('--group-protocol', 'classic', '--assignment-strategy', cooperative),
                'java-consumer': java('--group-protocol', 'consumer'),
            }
        )


if __name__ == '__main__':
    unittest.main(warnings='ignore')
