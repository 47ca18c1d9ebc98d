"""Checks during each fault that `ripariumctl status` matches what a real client observes: which brokers
respond, which brokers lead, and which partitions acknowledge a record with acks=all.
"""

import concurrent.futures
import json
import socket
import struct
import unittest

import confluent_kafka

from harness import clients, fault_harness
from harness.control import await_settled, ctl
from harness.server import Folder, Server
from harness.waiting import retries, until

WRITABLE_STATES = ('healthy', 'under_replicated', 'at_min_isr')
UNRESPONSIVE_STATES = ('killed', 'stopped', 'frozen', 'power_lost', 'cut_off', 'offline')
TIMEOUT = 60
TOPICS = {'orders': 3, 'pair': 2, 'single': 1}  # Replication factor by topic.
PARTITIONS = 3


def responds(address):
    """Returns whether the broker responds to ApiVersions."""
    host, port = address.rsplit(':', 1)
    try:
        with socket.create_connection((host, int(port)), timeout=1) as connection:
            connection.settimeout(1)
            connection.sendall(struct.pack('>ihhih', 10, 18, 0, 1, -1))
            return len(connection.recv(8)) > 0
    except OSError:
        return False


def acknowledged(bootstrap):
    """The partitions that acknowledge a record."""
    producer = confluent_kafka.Producer(
        {
            'bootstrap.servers': bootstrap,
            'acks': 'all',
            'message.timeout.ms': 4000,
            'request.timeout.ms': 1500,
            'socket.timeout.ms': 3000,
            'socket.connection.setup.timeout.ms': 1000,
            'retry.backoff.ms': 100,
            'linger.ms': 0,
            'reconnect.backoff.ms': 20,
            'reconnect.backoff.max.ms': 100,
            'log_level': 0,
            'error_cb': lambda error: None,
        }
    )
    observed = set()

    def delivered(error, message):
        if error is None:
            observed.add((message.topic(), message.partition()))

    for topic in TOPICS:
        for partition in range(PARTITIONS):
            producer.produce(topic, b'?', partition=partition, on_delivery=delivered)
    producer.flush(10)
    return observed


def leaders(bootstrap):
    """Returns the leaders from a client's Metadata response, or None if no broker responds."""
    try:
        topics = (
            clients.confluent_kafka.admin.AdminClient(
                {'bootstrap.servers': bootstrap, 'log_level': 0, 'error_cb': lambda error: None}
            )
            .list_topics(timeout=3)
            .topics
        )
    except confluent_kafka.KafkaException:
        return None
    return {(name, index): item.leader for name in TOPICS for index, item in topics[name].partitions.items()}


class StatusAccuracy(unittest.TestCase):
    def setUp(self):
        folder = Folder()
        self.addCleanup(folder.__exit__)
        self.folder = folder.path

    def rows(self):
        code, out, error = ctl(self.folder, 'status', '-o', 'json', '--partitions')
        self.assertEqual(code, 0, error)
        return json.loads(out)

    def compare(self, running):
        """Returns (what clients observe, what status reports, the full status), sampled as close together as
        possible.
        """
        with concurrent.futures.ThreadPoolExecutor() as pool:
            written = pool.submit(acknowledged, running.bootstrap)
            led = pool.submit(leaders, running.bootstrap)
            rows = self.rows()
            responding = pool.map(responds, [broker['address'] for broker in rows['brokers']])
            observed = {
                'answer': [
                    broker['id'] for broker, responded in zip(rows['brokers'], responding) if responded
                ],
                'written': sorted(written.result()),
            }

        each = rows['partition_details']
        reported = {
            'answer': [
                broker['id']
                for broker in rows['brokers']
                if broker.get('condition') not in UNRESPONSIVE_STATES
            ],
            'written': sorted(
                (row['topic'], row['partition']) for row in each if row['state'] in WRITABLE_STATES
            ),
        }
        if led.result() is not None and rows['health'] != 'no_controller':
            observed['leaders'] = led.result()
            reported['leaders'] = {(row['topic'], row['partition']): row['leader'] for row in each}

        return observed, reported, rows

    def await_agreement(self, running, fault, written):
        """Waits until status and clients agree and `written` partitions accept writes."""
        for _ in retries(TIMEOUT):
            observed, reported, rows = self.compare(running)
            if observed == reported and len(observed['written']) == written:
                break
        else:
            self.fail(
                f'{fault}: clients observe {observed}, status reports {reported}, expected {written} '
                'writable partitions'
            )

        counts = rows['partitions']
        self.assertEqual(counts['total'], len(TOPICS) * PARTITIONS)
        self.assertEqual(counts['total'] - counts['under_replicated'], counts['healthy'])

        refusing = counts['offline'] + counts['under_min_isr'] + counts['writes_wait']
        self.assertEqual(refusing, counts['total'] - written, fault)
        if refusing:
            self.assertIn(rows['health'], ('offline', 'writes_refused'), fault)

        _, text, _ = ctl(self.folder, 'status')
        self.assertIn(f'{counts["offline"]} offline', text)
        self.assertIn(f'{counts["under_replicated"]} under-replicated', text)

    def test_status_matches_what_clients_observe_during_each_fault(self):
        with Server('--preset', 'ha', '--data-dir', self.folder) as running:
            for topic, replicas in TOPICS.items():
                fault_harness.create(running, topic, PARTITIONS, replicas)
            leads = [row['leader'] for row in self.rows()['partition_details'] if row['topic'] == 'single']
            self.assertEqual(sorted(leads), [1, 2, 3])

            # `pair` has the cluster's default min.insync.replicas=2, so it rejects writes when either replica
            # is down.
            for faults, written in (
                ((), 9),
                ((('fault', 'broker', 'kill', '2'),), 6),
                ((('fault', 'broker', 'freeze', '3'),), 6),
                ((('fault', 'az', 'cut', 'a'),), 6),
                ((('fault', 'disk', 'full', '1'),), 6),
                ((('fault', 'az', 'cut', 'a'), ('fault', 'az', 'cut', 'b')), 1),
                ((('fault', 'power-loss', '--yes'),), 0),
            ):
                with self.subTest(faults=faults):
                    # The power loss is last and is not healed, because it may lose records.
                    fault_harness.run_ctl(self, self.folder, 'fault', 'heal')
                    await_settled(self.folder)
                    for args in faults:
                        fault_harness.run_ctl(self, self.folder, *args)
                    self.await_agreement(running, faults, written)

    def await_status(self, condition):
        until(lambda: condition(self.rows()), self.rows, TIMEOUT)

    def test_a_broker_that_cannot_register_without_a_controller_has_its_partitions_offline(self):
        with Server('--preset', 'ha', '--data-dir', self.folder) as running:
            fault_harness.create(running, 'orders', PARTITIONS, 3)

            # All controllers keep running, but none can win an election.
            for link in ('ab', 'bc', 'ac'):
                fault_harness.run_ctl(self, self.folder, 'fault', 'link', 'set', *link, '--cut')
            self.await_status(lambda rows: not any(row['active'] for row in rows['controllers']))

            fault_harness.run_ctl(self, self.folder, 'fault', 'broker', 'kill', '2')
            with concurrent.futures.ThreadPoolExecutor() as pool:
                pool.submit(ctl, self.folder, 'fault', 'broker', 'start', '2')
                try:
                    self.await_status(lambda rows: all(fault['kind'] == 'link' for fault in rows['faults']))
                    led = sum(row['leader'] == 2 for row in self.rows()['partition_details'])
                    _, text, _ = ctl(self.folder, 'status')
                finally:
                    fault_harness.run_ctl(self, self.folder, 'fault', 'link', 'heal')

            self.assertGreater(led, 0)
            self.assertIn(f': {led} offline', text)
            self.assertIn('2 of 3 brokers online, 3 of 3 controllers running, no active controller', text)

    def test_records_lost_in_a_power_loss_are_reported_by_partition(self):
        # On a busy machine the producer can stall until everything is synced, and then the cut loses nothing.
        for _ in range(5):
            if self.cut_power_and_check_losses():
                return
            self.setUp()
        self.fail('five power cuts lost no record')

    def cut_power_and_check_losses(self):
        """Returns False if the cut lost nothing, so that there was nothing to check."""
        with Server('--preset', 'ha', '--data-dir', self.folder) as running:
            fault_harness.create(running, 'orders', PARTITIONS, 3)

            load = fault_harness.Load(running.bootstrap, 'orders', PARTITIONS)
            load.start()
            self.assertTrue(load.await_more(20000), load.failed[:3])

            fault_harness.run_ctl(self, self.folder, 'fault', 'power-loss', '--yes')
            load.stopped.set()
            load.producer.purge()

            fault_harness.run_ctl(self, self.folder, 'fault', 'heal')
            load.finish()

            # await_settled() needs a healthy cluster, and a loss stays a problem until it is dismissed.
            self.await_status(lambda rows: rows['partitions']['healthy'] == rows['partitions']['total'])

            missing = {
                partition: len(set(offsets) - set(fault_harness.numbers(running, 'orders', partition)))
                for partition, offsets in load.acknowledged.items()
            }
            reported = {
                row['partition']: row.get('lost_records', 0)
                for row in self.rows()['partition_details']
                if row['topic'] == 'orders'
            }
            print(f'missing {missing}, reported {reported}', flush=True)
            if not any(missing.values()):
                return False

            for partition, count in missing.items():
                # Some lost records were committed, but their acknowledgement never arrived.
                self.assertLessEqual(count, reported[partition], (missing, reported))
            self.assertEqual(self.rows()['health'], 'records_lost')
            self.assertIn('lost after acknowledgement', ctl(self.folder, 'status')[1])

            fault_harness.run_ctl(self, self.folder, 'cluster', 'dismiss-losses')
            self.assertEqual(self.rows()['health'], 'healthy')

        return True


if __name__ == '__main__':
    unittest.main(warnings='ignore')
