"""Runs `ripariumctl copy`, and reads topics and group offsets with librdkafka to check it independently."""

import contextlib
import json
import subprocess
import tempfile
import time

import confluent_kafka
from confluent_kafka import KafkaError, KafkaException, TopicPartition

from harness.server import CTL, die_with_parent
from harness.waiting import retries

TIMEOUT = 120


class Copy:
    """A running copy between two data folders or contexts."""

    def __init__(self, source, target, *arguments):
        self.log = tempfile.TemporaryFile()
        self.process = subprocess.Popen(
            [CTL, 'copy', '--from', source, '--to', target, '-o', 'json', *map(str, arguments)],
            stdout=subprocess.PIPE,
            stderr=self.log,
            preexec_fn=die_with_parent,
        )

    def finish(self, code=0, timeout=TIMEOUT):
        """Waits for this exit code and returns the summary."""
        output, _ = self.process.communicate(timeout=timeout)
        self.log.seek(0)
        assert self.process.returncode == code, (
            f'exit {self.process.returncode}: {self.log.read().decode()[-3000:]}'
        )
        return json.loads(output)

    def kill(self):
        self.process.kill()
        self.process.wait()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.kill()
        self.process.stdout.close()
        self.log.close()


def run_copy(source, target, *arguments, code=0, timeout=TIMEOUT):
    with Copy(source, target, *arguments) as copy:
        return copy.finish(code, timeout)


def retried(action):
    """Retries while a coordinator or a leader is unavailable, because librdkafka does not."""
    for _ in retries(TIMEOUT):
        with contextlib.suppress(KafkaException):
            return action()
    return action()


class Consumer:
    """A consumer that is closed at the end of a `with` block."""

    def __init__(self, bootstrap, group='unused', **config):
        self.client = confluent_kafka.Consumer(
            {
                'bootstrap.servers': bootstrap,
                'group.id': group,
                'enable.auto.commit': False,
                'log_level': 0,
                'enable.partition.eof': True,
                'fetch.wait.max.ms': 10,
                'queued.min.messages': 1_000_000,
                **config,
            }
        )

    def __enter__(self):
        return self.client

    def __exit__(self, *_):
        self.client.close()


def records(bootstrap, topic, partitions, isolation='read_uncommitted'):
    """Yields all messages of the topic. By default, it also shows duplicates that an aborted transaction
    would hide.
    """
    with Consumer(bootstrap, **{'isolation.level': isolation}) as consumer:
        consumer.assign(
            [
                TopicPartition(topic, partition, confluent_kafka.OFFSET_BEGINNING)
                for partition in range(partitions)
            ]
        )

        unfinished, deadline = set(range(partitions)), time.monotonic() + TIMEOUT
        while unfinished:
            assert time.monotonic() < deadline, f'{topic}: partitions {unfinished} do not end'
            for message in consumer.consume(2000, 0.02):
                deadline = time.monotonic() + TIMEOUT
                if not message.error():
                    yield message
                elif message.error().code() == KafkaError._PARTITION_EOF:
                    unfinished.discard(message.partition())
                else:
                    raise KafkaException(message.error())


def commit(bootstrap, group, topic, offsets):
    with Consumer(bootstrap, group) as consumer:
        retried(
            lambda: consumer.commit(
                offsets=[TopicPartition(topic, *item) for item in offsets.items()], asynchronous=False
            )
        )


def committed(bootstrap, group, topic, partitions):
    """Returns the group's offsets by partition."""
    with Consumer(bootstrap, group) as consumer:
        found = retried(
            lambda: consumer.committed(
                [TopicPartition(topic, partition) for partition in range(partitions)], 10
            )
        )
        return {item.partition: item.offset for item in found if item.offset >= 0}


def total_end_offset(consumer, topic, partitions):
    """Returns the sum of the high watermarks, or 0 while the topic or a leader is missing."""
    try:
        known = consumer.list_topics(timeout=5).topics.get(topic)
        if not known or len(known.partitions) < partitions:
            return 0
        return sum(
            item.offset
            for item in consumer.offsets_for_times(
                [
                    TopicPartition(topic, partition, confluent_kafka.OFFSET_END)
                    for partition in range(partitions)
                ],
                5,
            )
            if item.offset > 0
        )
    except KafkaException:
        return 0


def produce(producer, topic, **record):
    """Waits while the producer's queue is full."""
    while True:
        try:
            return producer.produce(topic, **record)
        except BufferError:
            producer.poll(0.01)
