"""Helpers for fault tests: an idempotent acks=all librdkafka producer that runs through faults, and an audit
of its records.

The audit checks that every record is stored once, in order, and at the offset in its acknowledgement.
The exceptions are two defects of librdkafka; see is_sequence_bug() and Load.log().
"""

import functools
import threading
import time

import confluent_kafka
import kafka.admin

from harness import clients
from harness.control import ctl

TIMEOUT = 60


def create(server, topic, partitions, replicas):
    target = clients.confluent_kafka.admin.NewTopic(topic, partitions, replication_factor=replicas)
    client = clients.admin(server)  # The client must stay referenced until the result arrives.
    client.create_topics([target])[topic].result(30)


def coordinator(server, group):
    """Returns the ID of the group's coordinator."""
    client = kafka.admin.KafkaAdminClient(bootstrap_servers=server.bootstrap)
    node = client._find_coordinator_ids([group])[group]
    client.close()
    return node


def run_ctl(case, folder, *args):
    case.assertEqual(ctl(folder, *args)[:2], (0, ''), args)


def diagnostics(folder, last=60):
    """Returns recent events and the cluster status, for a failure message."""
    _, events, _ = ctl(folder, 'cluster', 'events')
    _, rows, _ = ctl(folder, 'status', '-o', 'json', '--partitions')
    return '\n'.join(events.splitlines()[-last:] + [rows])


def is_sequence_bug(error):
    """Returns whether this is the fatal error of https://github.com/confluentinc/librdkafka/issues/4438.

    Before 2.3, librdkafka treats a batch that was in flight on a lost connection as acknowledged. If the
    batch was not written, the next one is out of sequence and the producer fails.
    """
    reported = str(error)
    return confluent_kafka.libversion()[1] < 0x02030000 and (
        'sequence desynchronization' in reported or 'rewound sequence number' in reported
    )


class Load(threading.Thread):
    """Produces numbered records and stores the offset at which each one was acknowledged."""

    def __init__(self, bootstrap, topic, partitions):
        super().__init__(daemon=True)
        self.topic, self.partitions = topic, partitions
        self.stopped = threading.Event()
        self.progress = threading.Condition()
        self.acknowledged = {partition: {} for partition in range(partitions)}
        self.count, self.sent, self.left, self.failed = 0, 0, None, []
        self.bootstrap, self.producers, self.unconfirmed = bootstrap, 0, set()
        self.renumbered = set()
        self.begin()

    def begin(self):
        self.producers += 1
        self.producer = confluent_kafka.Producer(
            {
                'bootstrap.servers': self.bootstrap,
                'enable.idempotence': True,
                'acks': 'all',
                'linger.ms': 2,
                'message.timeout.ms': 120000,
                'socket.timeout.ms': 5000,
                'request.timeout.ms': 5000,
                'debug': 'eos',
                'logger': self,
                'queue.buffering.max.messages': 2000,
                'metadata.max.age.ms': 1000,
                'reconnect.backoff.ms': 20,
                'reconnect.backoff.max.ms': 500,
                'error_cb': self.on_error,
            }
        )
        self.on_delivery = functools.partial(self.delivered, self.producers)

    def restart_producer(self):
        """Replaces a failed producer. Its unacknowledged records may or may not have been written."""
        print(f'producer {self.producers} of {self.topic} ended itself', flush=True)
        self.producer.purge()
        self.unconfirmed |= self.unacknowledged()
        self.begin()

    def unacknowledged(self):
        return set(range(self.sent)).difference(*self.acknowledged.values())

    def log(self, _level, text, *arguments):
        """Receives librdkafka's log, and notes the records that it may send again with new sequence numbers.

        If a batch fails while a broker starts and the next one is rejected as out of order, librdkafka bumps
        its epoch for all partitions. No broker can then recognize the retry of a batch whose response was
        lost.
        """
        line = text % arguments
        if 'epoch bump' in line and 'skipped sequence numbers' in line:
            print(line, flush=True)
            self.renumbered |= self.unacknowledged()

    def on_error(self, error):
        if error.fatal() and not is_sequence_bug(error):
            self.failed.append(f'fatal: {error}')

    def delivered(self, producer, error, message):
        if producer != self.producers:
            return
        if error is not None:
            self.failed.append(f'{message.partition()}: {error}')
        else:
            self.acknowledged[message.partition()][int(message.value().split(b':')[0])] = message.offset()
        with self.progress:
            self.count += error is None
            self.progress.notify_all()

    def send(self):
        try:
            self.producer.produce(
                self.topic,
                b'%d:' % self.sent + b'.' * 100,
                partition=self.sent % self.partitions,
                on_delivery=self.on_delivery,
            )
            self.sent += 1
        except BufferError:
            self.producer.poll(0.05)
        except confluent_kafka.KafkaException:
            self.producer.poll(1)  # After a fatal error, this raises its cause.
            raise
        self.producer.poll(0)

    def run(self):
        while not self.stopped.is_set() and not self.failed:
            try:
                self.send()
            except confluent_kafka.KafkaException as error:
                if is_sequence_bug(error):
                    self.restart_producer()
                else:
                    self.failed.append(str(error))
        self.left = self.producer.flush(TIMEOUT)

    def await_more(self, count, timeout=TIMEOUT):
        """Waits until `count` more records are acknowledged. Returns False on a timeout or failure."""
        with self.progress:
            target = self.count + count
            return (
                self.progress.wait_for(lambda: self.count >= target or self.failed, timeout)
                and not self.failed
            )

    def await_each(self, timeout=TIMEOUT):
        """Waits until every partition acknowledges a newly sent record. Returns the seconds that this took,
        or None.
        """
        begin, first = time.monotonic(), self.sent
        with self.progress:
            for offsets in self.acknowledged.values():
                left = begin + timeout - time.monotonic()
                if (
                    not self.progress.wait_for(lambda: self.failed or max(offsets, default=0) >= first, left)
                    or self.failed
                ):
                    return None
        return time.monotonic() - begin

    def finish(self):
        self.stopped.set()
        self.join()

    def lost(self, server):
        """Returns, by partition, acknowledged records that are missing or at another offset."""
        lost = {}
        for partition, offsets in self.acknowledged.items():
            try:
                read = {
                    number: offset for offset, number in enumerate(numbers(server, self.topic, partition))
                }
                lost[partition] = [
                    number
                    for number, offset in offsets.items()
                    if number not in read or offset not in (None, read[number])
                ][:5]
            except confluent_kafka.KafkaException as error:
                lost[partition] = str(error)

        return lost

    def audit(self, case, server):
        """Checks that no send failed and that every record is stored once and in order. Call it after
        finish().
        """
        case.assertEqual((self.left, self.failed[:3]), (0, []))

        for partition, offsets in self.acknowledged.items():
            sent = [
                number
                for number in range(partition, self.sent, self.partitions)
                if number not in self.unconfirmed
            ]
            case.assertEqual(set(sent), set(offsets), f'{partition}: not acknowledged')

            stored = list(enumerate(numbers(server, self.topic, partition)))
            last = {number: offset for offset, number in stored if number in self.renumbered}
            stored = [(offset, number) for offset, number in stored if last.get(number, offset) == offset]
            case.assertEqual(len(stored), len({number for _, number in stored}), f'{partition}: doubled')

            read = {number: offset for offset, number in stored if number not in self.unconfirmed}
            case.assertEqual(set(sent) - set(read), set(), f'{partition}: lost')
            case.assertEqual(list(read), sent, f'{partition}: out of order')

            # A record whose response was lost is acknowledged together with the next one, without an offset.
            reported = {number: offset for number, offset in offsets.items() if offset is not None}
            case.assertEqual(
                {number: read[number] for number in reported}, reported, f'{partition}: elsewhere'
            )


def numbers(server, topic, partition):
    """Returns the record numbers of a partition in offset order."""
    consumer = confluent_kafka.Consumer({'bootstrap.servers': server.bootstrap, 'group.id': 'unused'})
    _, end = clients.watermarks(consumer, topic, partition)
    consumer.close()
    return [
        int(value.split(b':')[0]) for _, value, _ in clients.Confluent.consume(server, topic, end, partition)
    ]
