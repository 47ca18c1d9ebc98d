"""Compares the figures of the dashboards, the lists, `metrics top` and `status` with a workload whose true
values the test counts: on a local cluster, through a context, and through one with Prometheus ports.
"""

import collections
import http.client
import json
import pathlib
import random
import struct
import subprocess
import threading
import time
import unittest

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic
from kafka.record.default_records import DefaultRecordBatchBuilder

from harness.raw_client import RawConnection, encode_string
from harness.server import CTL, die_with_parent, run_cli, serve
from harness.waiting import attempts, until

TOLERANCE = 0.1
LOAD_SECONDS = 20
NO_CODEC, GZIP = 0, 1

# Brokers 1 and 2 lead only the steady topic, so that their rates are true in any one second.
REPLICAS = {
    'steady': [[1, 2, 3], [2, 3, 1]],
    'bursty': [[3, 1, 2]],
    'retained': [[3]],
    'transactional': [[3, 2, 1]],
}
CONFIGS = {'retained': {'segment.ms': '4000', 'retention.ms': '1500', 'min.insync.replicas': '1'}}

Stream = collections.namedtuple('Stream', 'topic partition interval records codec')
STREAMS = (
    Stream('steady', 0, 0.025, 10, GZIP),
    Stream('steady', 1, 0.025, 25, GZIP),
    Stream('bursty', 0, 1.3, 500, NO_CODEC),
    Stream('retained', 0, 0.05, 10, NO_CODEC),
)
Write = collections.namedtuple('Write', 'time topic partition records bytes')


def batch_of(stream):
    builder = DefaultRecordBatchBuilder(2, stream.codec, False, -1, -1, -1, 1 << 30)
    for offset in range(stream.records):
        builder.append(offset, None, None, random.randbytes(20) + b'x' * 200, [])
    return bytes(builder.build())


def is_close(shown, true):
    return shown is not None and abs(shown - true) <= TOLERANCE * true


class Workload:
    """Produces STREAMS and one-record transactions, and consumes the steady topic, until it is stopped."""

    def __init__(self, bootstrap, addresses):
        self.settings = {'bootstrap.servers': bootstrap, 'log_level': 0}
        self.writes, self.transactions, self.consumed = [], 0, 0
        self.stopped = threading.Event()

        self.threads = [threading.Thread(target=self.transact), threading.Thread(target=self.consume)]
        for stream in STREAMS:
            leader = addresses[REPLICAS[stream.topic][stream.partition][0]]
            self.threads.append(threading.Thread(target=self.produce, args=(stream, leader)))
        for thread in self.threads:
            thread.start()

    def stop(self):
        self.stopped.set()
        for thread in self.threads:
            thread.join()

    def produce(self, stream, leader):
        topic = stream.topic.encode()
        with RawConnection(leader) as connection:
            due = time.monotonic()
            while not self.stopped.wait(due - time.monotonic()):
                due += stream.interval
                batch = batch_of(stream)
                body = encode_string(topic) + struct.pack('>iii', 1, stream.partition, len(batch)) + batch
                response = connection.call(0, 3, struct.pack('>hhii', -1, -1, 30000, 1) + body)
                if struct.unpack_from('>h', response, len(topic) + 14) == (0,):
                    self.writes.append(
                        Write(time.monotonic(), stream.topic, stream.partition, stream.records, len(batch))
                    )

    def transact(self):
        producer = Producer(self.settings | {'transactional.id': 'shop'})
        producer.init_transactions(60)
        producer.list_topics('transactional', 60)
        while not self.stopped.wait(0.1):
            producer.begin_transaction()
            producer.produce('transactional', b'order')
            producer.commit_transaction(60)
            self.transactions += 1

    def consume(self):
        consumer = Consumer(self.settings | {'group.id': 'unused', 'enable.auto.commit': False})
        consumer.assign([TopicPartition('steady', partition, 0) for partition in (0, 1)])
        deadline = time.monotonic() + 300
        while not self.stopped.is_set() or self.consumed < self.total('records', 'steady'):
            self.consumed += len(consumer.consume(10000, 0.2))
            assert time.monotonic() < deadline
        consumer.close()

    def total(self, what, topic, partition=None, since=0):
        return sum(
            getattr(write, what)
            for write in self.writes
            if write.topic == topic and partition in (None, write.partition) and write.time > since
        )

    def steady_rate(self, what, partition=None):
        return self.total(what, 'steady', partition, since=time.monotonic() - 2) / 2


class Watcher:
    """Collects what `metrics --follow` prints. These are the samples that the dashboards chart."""

    def __init__(self, test, name, *target):
        self.name, self.target = name, target
        self.seconds = collections.defaultdict(list)

        self.process = subprocess.Popen(
            [CTL, 'metrics', '--level', 'ALL', '--follow', '-o', 'json', *target],
            stdout=subprocess.PIPE,
            preexec_fn=die_with_parent,
        )
        reader = threading.Thread(target=self.read)
        reader.start()
        test.addCleanup(self.process.communicate)
        test.addCleanup(reader.join)
        test.addCleanup(self.process.kill)

    def read(self):
        for line in self.process.stdout:
            if line.endswith(b'\n'):
                point = json.loads(line)
                self.seconds[point['time']].append(point)

    def complete_seconds(self):
        return sorted(self.seconds)[:-1]

    def value(self, second, metric, topic=None, **dimensions):
        """The sum of the matching series, or None if there is none."""
        wanted = {name.replace('_', ' '): str(value) for name, value in dimensions.items()}
        values = [
            point['value']
            for point in self.seconds[second]
            if point['metric'] == metric
            and point['dimensions'].get('Topic') == topic
            and wanted.items() <= point['dimensions'].items()
        ]
        return sum(values) if values else None

    def latest(self, *selection, **dimensions):
        seconds = self.complete_seconds()
        return self.value(seconds[-1], *selection, **dimensions) if seconds else None

    def area(self, *selection, **dimensions):
        """The area under a rate's line. A sample also stands for the seconds that a busy machine skipped."""
        seconds = self.complete_seconds()
        return sum(
            (second - before) * (self.value(second, *selection, **dimensions) or 0)
            for before, second in zip(seconds, seconds[1:])
        )


class Figures(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls, '--preset', 'ha', '--config', 'log.retention.check.interval.ms=1000')
        cls.server.ctl('metrics', 'open')

        settings = {'bootstrap.servers': cls.server.bootstrap, 'log_level': 0}
        admin = AdminClient(settings)
        topics = [
            NewTopic(name, len(replicas), replica_assignment=replicas, config=CONFIGS.get(name, {}))
            for name, replicas in REPLICAS.items()
        ]
        for created in admin.create_topics(topics).values():
            created.result()

        # As on MSK, a broker has the metrics of a topic from its first record on.
        for name, replicas in REPLICAS.items():
            for partition in range(len(replicas)):
                cls.server.ctl('produce', name, '--partition', partition, stdin='first\n')

        # These create the internal topics, which would make a context poll at uneven intervals later.
        cls.server.ctl('group', 'reset', 'idle', '--topic', 'bursty', '--to-offset', 0, '--yes')
        Producer(settings | {'transactional.id': 'shop'}).init_transactions(60)

        ports = '--prometheus-port', 11001, '--prometheus-port', 11002
        run_cli('context', 'create', 'polled', '-b', cls.server.bootstrap)
        run_cli('context', 'create', 'scraped', '-b', cls.server.bootstrap, *ports)

    def start_watchers(self):
        self.local = Watcher(self, 'local', '--data-dir', self.data_dir)
        self.polled = Watcher(self, 'polled', '--context', 'polled')
        self.scraped = Watcher(self, 'scraped', '--context', 'scraped')
        self.watchers = self.local, self.polled, self.scraped

        for watcher in self.watchers:
            self.await_rest(watcher)

    def status(self, watcher):
        return json.loads(run_cli('status', '--partitions', '-o', 'json', *watcher.target).stdout)

    def await_figures(self, figures):
        """Waits until each figure has been within the tolerance. `figures` yields (name, shown, true)."""
        wrong, right = {}, set()
        for _ in attempts(lambda: f'shown and true values: {wrong}'):
            for name, shown, true in figures():
                wrong[name] = shown, true
                if is_close(shown, true):
                    right.add(name)

            wrong = {name: values for name, values in wrong.items() if name not in right}
            if not wrong:
                return

    def log_bytes(self, broker='*', topic='*', partition='*'):
        files = pathlib.Path(self.data_dir).glob(f'broker-{broker}/{topic}-{partition}/*.log')
        return sum(file.stat().st_size for file in files if not file.parent.name.startswith('__cluster'))

    def partitions(self):
        """Each partition with its topic, from a client's metadata."""
        admin = AdminClient({'bootstrap.servers': self.addresses[1], 'log_level': 0})
        topics = admin.list_topics(timeout=60).topics
        return [(name, partition) for name in topics for partition in topics[name].partitions.values()]

    def test_a_metric_of_a_whole_group_fires_an_alarm_but_is_not_exported_as_one_of_msk(self):
        self.server.ctl('alarm', 'create', 'idle', '--metric', 'GroupLag', '--above', 0, '--period', '1s')
        until(lambda: 'In ALARM: idle' in self.server.ctl('status'), 'the alarm fires')

        exporter = http.client.HTTPConnection(self.server.address()[0], 11001, timeout=60)
        self.addCleanup(exporter.close)
        exporter.request('GET', '/metrics')
        page = exporter.getresponse().read().decode()
        self.assertIn('name="SumOffsetLag"', page)
        self.assertNotIn('name="GroupLag"', page)

    def test_each_figure_is_within_ten_percent_of_what_the_workload_counts(self):
        self.start_watchers()
        self.addresses = {broker['id']: broker['address'] for broker in self.status(self.local)['brokers']}

        self.load = Workload(self.server.bootstrap, self.addresses)
        self.addCleanup(self.load.stop)
        began = time.monotonic()
        until(lambda: self.load.writes and time.monotonic() > self.load.writes[0].time + 3, 'a steady rate')

        self.await_figures(self.rates_of_the_broker_list)
        for watcher in self.watchers:
            self.await_figures(lambda: self.rates_of_top(watcher))

        until(lambda: time.monotonic() > began + LOAD_SECONDS, 'the workload has run')
        self.load.stop()
        self.server.ctl('group', 'reset', 'late', '--topic', 'steady', '--to-offset', 1000, '--yes')
        for watcher in self.watchers:
            self.await_rest(watcher)
            for name, shown, true in self.areas_under_the_rates(watcher):
                with self.subTest(watcher.name, figure=name):
                    print(f'{watcher.name} {name}: {shown:.0f} of {true}, {shown / true - 1:+.1%}')
                    self.assertTrue(is_close(shown, true), (shown, true))

        for watcher in self.watchers:
            self.await_figures(lambda: self.sizes_and_lags(watcher))
        for watcher in self.local, self.polled:
            self.await_figures(lambda: self.figures_of_status(watcher))

        self.check_connections()

        self.server.ctl('fault', 'broker', 'stop', 3)
        for watcher in self.watchers:
            self.await_figures(lambda: self.counts_without_broker_3(watcher))
            until(lambda: watcher.latest('BytesInPerSec', Broker_ID=3) is None, 'broker 3 has no rate')

    def await_rest(self, watcher):
        """A topic that retention has emptied has no metrics."""
        until(
            lambda: (
                all(watcher.latest('BytesInPerSec', topic) == 0 for topic in REPLICAS.keys() - CONFIGS)
                and not watcher.latest('BytesInPerSec', 'retained')
                and not watcher.latest('BytesOutPerSec', 'steady')
            ),
            f'the rates of {watcher.name} return to 0',
        )

    def rates_of_the_broker_list(self):
        for partition, broker in enumerate(self.status(self.local)['brokers'][:2]):
            for rate in 'bytes_in_rate', 'bytes_out_rate':
                yield (broker['id'], rate), broker[rate], self.load.steady_rate('bytes', partition)

    def rates_of_top(self, watcher):
        page = run_cli('metrics', 'top', '--once', *watcher.target).stdout
        cells = next((line.split() for line in page.splitlines() if line.startswith('steady ')), '-' * 4)
        bytes_in, records_in, bytes_out = (None if cell == '-' else float(cell) for cell in cells[1:4])

        yield (watcher.name, 'bytes in'), bytes_in, self.load.steady_rate('bytes')
        yield (watcher.name, 'records in'), records_in, self.load.steady_rate('records')
        if watcher is self.polled:
            self.assertIsNone(bytes_out)
        else:
            yield (watcher.name, 'bytes out'), bytes_out, self.load.steady_rate('bytes')

    def check_connections(self):
        opened = 200  # The connections of the watchers are less than the tolerance.
        for _ in range(opened):
            self.assertTrue(self.enterContext(RawConnection(self.addresses[2])).responds())

        until(lambda: is_close(self.local.latest('ClientConnectionCount', Broker_ID=2), opened), 'the count')

    def areas_under_the_rates(self, watcher):
        for topic in 'steady', 'bursty', 'retained':
            for metric, what in ('BytesInPerSec', 'bytes'), ('MessagesInPerSec', 'records'):
                yield f'{metric} of {topic}', watcher.area(metric, topic), self.load.total(what, topic)

        # Offsets do not tell a transaction's marker from its record. The chart's caption says so.
        offsets = self.load.transactions * (2 if watcher is self.polled else 1)
        yield 'MessagesInPerSec of transactions', watcher.area('MessagesInPerSec', 'transactional'), offsets

        # As in Kafka, a broker's rate includes what the coordinators write.
        for broker in 1, 2:
            led = [(topic, each.id) for topic, each in self.partitions() if each.leader == broker]
            size = sum(self.log_bytes(broker, *key) for key in led)
            yield f'BytesInPerSec of broker {broker}', watcher.area('BytesInPerSec', Broker_ID=broker), size

        if watcher is not self.polled:
            written = self.load.total('bytes', 'steady')
            yield 'BytesOutPerSec of steady', watcher.area('BytesOutPerSec', 'steady'), written

    def sizes_and_lags(self, watcher):
        for topic in 'steady', 'bursty':
            size = 3 * self.load.total('bytes', topic)
            yield (watcher.name, 'size', topic), watcher.latest('LogSizeBytes', topic), size
        for broker in 1, 2, 3:
            size = watcher.latest('LogSizeBytes', Broker_ID=broker)
            yield (watcher.name, 'size', broker), size, self.log_bytes(broker)

        for partition in 0, 1:
            lag = self.load.total('records', 'steady', partition) - 1000
            shown = watcher.latest('OffsetLag', 'steady', Partition=partition)
            yield (watcher.name, 'lag', partition), shown, lag

    def figures_of_status(self, watcher):
        status = self.status(watcher)
        for row in status['topics']:
            if (topic := row['name']) in ('steady', 'bursty'):
                yield (watcher.name, 'records', topic), row['records'], self.load.total('records', topic)
                yield (watcher.name, 'size', topic), row['size'], 3 * self.load.total('bytes', topic)

        for row in status['partition_details']:
            if (key := (row['topic'], row['partition']))[0] == 'steady':
                yield (watcher.name, 'end', key), row['high_watermark'], self.load.total('records', *key)
                yield (watcher.name, 'size', key), row['size'], self.load.total('bytes', *key)

        for row in status['brokers']:
            used = self.log_bytes(row['id'])
            yield (watcher.name, 'disk', row['id']), row['disk_used'], used

            percent = watcher.latest('KafkaDataLogsDiskUsed', Broker_ID=row['id'])
            yield (watcher.name, 'disk %', row['id']), percent, 100 * used / row['disk_size']

    def counts_without_broker_3(self, watcher):
        led = [partition for _, partition in self.partitions() if partition.leader >= 0]

        yield (watcher.name, 'brokers'), watcher.latest('ActiveBrokerCount'), 2
        yield (watcher.name, 'offline'), watcher.latest('OfflinePartitionsCount'), 1
        yield (watcher.name, 'under-replicated'), watcher.latest('UnderReplicatedPartitions'), len(led)
        yield (watcher.name, 'under min ISR'), watcher.latest('UnderMinIsrPartitionCount'), 0
        for broker in 1, 2:
            leaders = sum(partition.leader == broker for partition in led)
            yield (watcher.name, 'leaders', broker), watcher.latest('LeaderCount', Broker_ID=broker), leaders


if __name__ == '__main__':
    unittest.main(warnings='ignore')
