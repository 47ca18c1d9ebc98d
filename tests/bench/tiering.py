#!/usr/bin/python3
"""Measures tiered storage beside Apache Kafka with LocalTieredStorage, each with three brokers. Use an idle
machine.

It needs three times the topic's size in free space. The exit code is 1 if Riparium misses a goal.
"""

import argparse
import os
import pathlib
import statistics
import subprocess
import sys
import time

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
from harness import apache_cluster, apache_kafka
import confluent_kafka
from harness import copying
from harness.differential.comparison import Broker, values_of
from harness.server import Folder, Server

RECORD = os.urandom(10_000)
RECORDS_PER_SECOND, ROUNDS, ROUND_SECONDS, TIMEOUT = 1000, 3, 10, 900
EARLIEST_LOCAL, TOPIC_RESOURCE = -4, 2
LARGE_SEGMENT, SMALL_SEGMENT = 128 << 20, 16 << 20
TIERED = {'remote.storage.enable': 'true', 'local.retention.bytes': 1}
MAX_P99_RATIO, MAX_JOIN_RATIO = 1.5, 0.1


class OptimizedApacheCluster(apache_cluster.TieredApacheCluster):
    java_options = ('-Xms1g', '-Xmx1g', '-XX:+UseG1GC', '-XX:MaxGCPauseMillis=20')


def seconds_until(condition):
    started = time.monotonic()
    while not condition():
        assert time.monotonic() < started + TIMEOUT
        time.sleep(0.01)
    return time.monotonic() - started


class Topic:
    """One partition that is led by broker 1, which listens at `address`."""

    def __init__(self, address, name, replicas, configs):
        self.broker, self.bootstrap, self.name = Broker(address), '%s:%d' % address, name
        self.broker.poll('Metadata', 12, {'topics': []}, lambda response: len(response['brokers']) == 3)
        self.call(
            'CreateTopics',
            7,
            topics=[
                {
                    'name': name,
                    'num_partitions': -1,
                    'replication_factor': -1,
                    'assignments': [{'broker_ids': replicas}],
                }
            ],
        )
        seconds_until(lambda: self.isr() == replicas)
        self.configure({'min.insync.replicas': 1, **configs})

    def call(self, api, version, **request):
        response = self.broker.call(api, version, request)
        assert not any(values_of(response, 'error_code')), response
        return response

    def configure(self, configs):
        self.call(
            'IncrementalAlterConfigs',
            1,
            resources=[
                {
                    'resource_type': TOPIC_RESOURCE,
                    'resource_name': self.name,
                    'configs': [{'name': key, 'value': str(value)} for key, value in configs.items()],
                }
            ],
        )

    def isr(self):
        response = self.broker.call(
            'Metadata', 12, {'topics': [{'name': self.name}], 'allow_auto_topic_creation': False}
        )
        return sorted(sum(values_of(response, 'isr_nodes'), []))

    def local_start(self):
        response = self.call(
            'ListOffsets',
            9,
            replica_id=-1,
            topics=[{'name': self.name, 'partitions': [{'timestamp': EARLIEST_LOCAL}]}],
        )
        return values_of(response, 'offset')[0]

    def fill(self, records):
        producer = confluent_kafka.Producer(
            {
                'bootstrap.servers': self.bootstrap,
                'enable.idempotence': True,
                'queue.buffering.max.kbytes': 65536,
            }
        )
        for _ in range(records):
            copying.produce(producer, self.name, value=RECORD)
        assert producer.flush(TIMEOUT) == 0

    def reassignment_seconds(self, replicas):
        os.sync()
        started = time.monotonic()
        self.call(
            'AlterPartitionReassignments',
            0,
            topics=[{'name': self.name, 'partitions': [{'replicas': replicas}]}],
        )
        seconds_until(lambda: self.isr() == replicas)
        return time.monotonic() - started

    def read_megabytes_per_second(self, records):
        started = time.monotonic()
        offsets = subprocess.run(
            [
                'kcat',
                '-Cq',
                '-b',
                self.bootstrap,
                '-t',
                self.name,
                '-p',
                '0',
                '-o',
                '0',
                '-c',
                str(records),
                '-f',
                '%o\n',
                '-X',
                'queued.max.messages.kbytes=1000000',
            ],
            capture_output=True,
            check=True,
            timeout=TIMEOUT,
        ).stdout
        seconds = time.monotonic() - started
        assert list(map(int, offsets.split())) == list(range(records))
        return records * len(RECORD) / 1e6 / seconds

    def p99_ms(self, finished=lambda seconds: seconds >= ROUND_SECONDS):
        """Produces with acks=all at a fixed rate. `finished` is called twice a second."""
        results = []
        producer = confluent_kafka.Producer(
            {'bootstrap.servers': self.bootstrap, 'linger.ms': 0, 'socket.nagle.disable': True}
        )
        producer.produce(self.name, b'opens the connection')
        producer.flush(TIMEOUT)

        started, sent = time.monotonic(), 0
        while not finished(sent / RECORDS_PER_SECOND):
            assert time.monotonic() < started + TIMEOUT
            for sent in range(sent + 1, sent + 1 + RECORDS_PER_SECOND // 2):
                time.sleep(max(0, started + sent / RECORDS_PER_SECOND - time.monotonic()))
                producer.produce(
                    self.name,
                    RECORD,
                    on_delivery=lambda error, message: results.append((error, message.latency())),
                )
                producer.poll(max(0, started + (sent + 1) / RECORDS_PER_SECOND - time.monotonic()) + 0.001)

        assert producer.flush(TIMEOUT) == 0 and not any(error for error, _ in results)
        return statistics.quantiles((latency for _, latency in results), n=100)[-1] * 1000


def measure(address, records):
    plain = Topic(address, 'plain', [1, 2, 3], {'segment.bytes': SMALL_SEGMENT})
    tiered = Topic(address, 'tiered', [1, 2, 3], {'segment.bytes': SMALL_SEGMENT, **TIERED})
    tiered.p99_ms(
        lambda seconds: seconds >= 3 * ROUND_SECONDS and tiered.local_start() > 0
    )  # Warms up the JVM.
    p99_plain, p99_tiered = map(
        statistics.median, zip(*[(plain.p99_ms(), tiered.p99_ms()) for _ in range(ROUNDS)])
    )

    large = Topic(address, 'large', [1], {'segment.bytes': LARGE_SEGMENT})
    large.fill(records)
    join_plain = large.reassignment_seconds([1, 2])
    large.reassignment_seconds([1])
    plain.p99_ms()  # Broker 2 deletes its replica meanwhile.
    os.sync()
    started = time.monotonic()
    large.configure(TIERED)
    p99_backlog = plain.p99_ms(lambda _: large.local_start() >= records - LARGE_SEGMENT // len(RECORD))
    copy_rate = records * len(RECORD) / 1e6 / (time.monotonic() - started)
    os.sync()
    reads = [large.read_megabytes_per_second(large.local_start()) for _ in range(ROUNDS)]
    return {
        'remote read, MB/s': statistics.median(reads),
        'first remote read, MB/s': reads[0],
        'backlog copy, MB/s': copy_rate,
        'p99 without copies, ms': p99_plain,
        'p99 with steady copies, ms': p99_tiered,
        'p99 during the backlog copy, ms': p99_backlog,
        'ISR join without tiering, s': join_plain,
        'ISR join with tiering, s': large.reassignment_seconds([1, 3]),
    }


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--megabytes', type=int, default=5000)
    parser.add_argument('--without-kafka', action='store_true')
    options = parser.parse_args()

    if reason := not options.without_kafka and (
        apache_kafka.missing() or apache_kafka.missing(apache_cluster.TIERED)
    ):
        sys.exit(reason)

    records, results = options.megabytes * 1_000_000 // len(RECORD), {}
    with Folder() as folder, Server('--preset', 'ha', '--data-dir', folder, '--tiered-storage') as server:
        ours = results['Riparium'] = measure(server.address(), records)
    if not options.without_kafka:
        with OptimizedApacheCluster() as cluster:
            results['Apache Kafka'] = measure((cluster.hosts[1], apache_cluster.PLAINTEXT), records)

    print(' ' * 32, *(f'{name:>13}' for name in results))
    for row in ours:
        print(f'{row:32}', *(f'{result[row]:13.2f}' for result in results.values()))

    p99 = (
        max(ours['p99 with steady copies, ms'], ours['p99 during the backlog copy, ms'])
        / ours['p99 without copies, ms']
    )
    join = ours['ISR join with tiering, s'] / ours['ISR join without tiering, s']
    print(
        f'p99 ratio: {p99:.2f} (goal: {MAX_P99_RATIO}). ISR join ratio: {join:.3f} (goal: {MAX_JOIN_RATIO}).'
    )

    fastest_reader = max(results.values(), key=lambda result: result['remote read, MB/s'])
    sys.exit(0 if p99 <= MAX_P99_RATIO and join < MAX_JOIN_RATIO and fastest_reader is ours else 1)


if __name__ == '__main__':
    main()
