#!/usr/bin/env python3
"""Measures the SQL server: its start, memory, pull queries, and throughput relative to SqlBaseline.java.
Needs an idle machine.
"""

import argparse
import contextlib
import http.client
import json
import os
import pathlib
import re
import statistics
import subprocess
import sys
import time

from confluent_kafka import Consumer, Producer, TopicPartition

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
from harness.server import Folder, die_with_parent
from harness.streaming_sql import EARLIEST, TIMEOUT_SECONDS, SqlCluster, eventually

SENSORS = 1000
MEMORY_RECORDS = 10_000
READINGS = """CREATE STREAM readings (sensor STRING KEY, temperature DOUBLE, site STRING, sequence BIGINT)
              WITH (KAFKA_TOPIC = 'readings', PARTITIONS = 1, VALUE_FORMAT = 'JSON');"""
# By name: the kind of the result, the query, and its outputs for each input.
QUERIES = {
    'filter': ('STREAM', 'SELECT * FROM readings WHERE temperature > 50', 0.5),
    'count': (
        'TABLE',
        'SELECT sensor, COUNT(*) AS n FROM readings WINDOW TUMBLING (SIZE 1 MINUTE, GRACE PERIOD 1 HOUR) '
        'GROUP BY sensor',
        1,
    ),
    'latest': (
        'TABLE',
        'SELECT sensor, LATEST_BY_OFFSET(temperature) AS temperature FROM readings GROUP BY sensor',
        1,
    ),
    'sites': ('TABLE', 'SELECT site, AVG(temperature) AS mean FROM readings GROUP BY site', 1),
    'kelvin': ('STREAM', 'SELECT sensor, temperature + 273.15 AS kelvin FROM readings', 1),
}
# The server's defaults (StreamsProperties.java), which the baseline gets too.
BASELINE_PROPERTIES = {
    'statestore.cache.max.bytes': 0,
    'commit.interval.ms': 2000,
    'linger.ms': 20,
    'buffer.memory': 8 << 20,
    'fetch.max.bytes': 4 << 20,
}


class Cluster(SqlCluster):
    """One broker and the SQL server that `ripariumctl serve --sql` starts."""

    def __init__(self):
        super().__init__('--preset', 'single')

    def start(self):
        began = time.monotonic()
        super().start()
        self.start_seconds = time.monotonic() - began
        self.jvm = pathlib.Path('/proc', str(self.servers()[0]['pid']))
        return self

    def create_readings(self, count):
        self.execute(READINGS)
        producer = Producer({'bootstrap.servers': self.bootstrap, 'queue.buffering.max.messages': count})
        first_ms = int(time.time() * 1000) - count
        for n in range(count):
            producer.produce(
                'readings',
                f'{{"temperature":{n % 100}.25,"site":"site-{n % 10}","sequence":{n}}}',
                f's{n % SENSORS}',
                timestamp=first_ms + n,
            )
        assert producer.flush(TIMEOUT_SECONDS) == 0

    def output_rate(self, topic, total):
        """Waits for `total` records, and returns the records a second after the first quarter, which warms
        the JVM up.
        """
        samples, deadline = [], time.monotonic() + TIMEOUT_SECONDS
        with contextlib.closing(
            Consumer({'bootstrap.servers': self.bootstrap, 'group.id': 'bench'})
        ) as consumer:
            while (
                end := consumer.get_watermark_offsets(TopicPartition(topic, 0), TIMEOUT_SECONDS)[1]
            ) < total:
                assert time.monotonic() < deadline, f'{topic} has {end} of {total} records'
                if end >= total / 4:
                    samples.append((time.monotonic(), end))
                time.sleep(0.02)

            assert end == total and samples, (
                f'{topic} has {end} of {total} records, or they are too few to measure'
            )
            return (end - samples[0][1]) / (time.monotonic() - samples[0][0])


def pull_milliseconds(url):
    """Returns the latencies of pull queries by key on one connection."""
    latencies = []
    with contextlib.closing(http.client.HTTPConnection(url.removeprefix('http://'))) as connection:
        for sensor in range(SENSORS):
            began = time.monotonic()
            connection.request(
                'POST',
                '/query-stream',
                json.dumps({'sql': f"SELECT * FROM q_latest WHERE sensor = 's{sensor}';"}),
            )
            _, row = connection.getresponse().read().splitlines()
            latencies.append((time.monotonic() - began) * 1000)
            assert json.loads(row) == [f's{sensor}', sensor % 100 + 0.25], row

    return latencies


def report_five_queries(cluster):
    cluster.create_readings(MEMORY_RECORDS)
    for name, (kind, query, outputs) in QUERIES.items():
        query_id = cluster.execute(f'CREATE {kind} q_{name} AS {query};', EARLIEST)[0]['commandStatus'][
            'queryId'
        ]
        eventually(
            lambda: cluster.rest(f'/riparium/queries/{query_id}').get('rowsOut'), MEMORY_RECORDS * outputs
        )
    latencies = pull_milliseconds(cluster.url)
    kilobytes = int(re.search(r'VmRSS:\s*(\d+)', (cluster.jvm / 'status').read_text())[1])
    print(
        f'resident with five queries, after {MEMORY_RECORDS:,} records and the pull queries: '
        f'{kilobytes * 1024 / 1e6:.0f} MB (goal 200)'
    )
    print(
        f'pull query by key: median {statistics.median(latencies):.1f} ms, p99 '
        f'{statistics.quantiles(latencies, n=100)[98]:.1f} ms (goal 10)'
    )


def sql_rate(cluster, name, sink, records):
    kind, query, outputs = QUERIES[name]
    cluster.execute(f"CREATE {kind} {sink} WITH (KAFKA_TOPIC = '{sink}') AS {query};", EARLIEST)
    rate = cluster.output_rate(sink, records * outputs) / outputs
    cluster.execute(f'DROP {kind} {sink} DELETE TOPIC;')
    return rate


def baseline_rate(cluster, name, sink, records, folder):
    """Runs SqlBaseline with the JVM options and the libraries of the server."""
    server = (cluster.jvm / 'cmdline').read_text().split('\0')
    *java, class_path = (
        word
        for word in server[: server.index('io.riparium.sql.SqlServer')]
        if 'DumpLoadedClassList' not in word
    )
    if not os.path.exists(f'{folder}/SqlBaseline.class'):
        subprocess.run(
            [
                'javac',
                '-proc:none',
                '-cp',
                class_path,
                '-d',
                folder,
                pathlib.Path(__file__).with_name('SqlBaseline.java'),
            ],
            check=True,
        )

    kind, _, outputs = QUERIES[name]
    cluster.ctl(
        'topic',
        'create',
        sink,
        '--partitions',
        '1',
        '--config',
        f'cleanup.policy={"compact,delete" if kind == "TABLE" else "delete"}',
    )

    properties = {
        **BASELINE_PROPERTIES,
        'bootstrap.servers': cluster.bootstrap,
        'application.id': sink,
        'state.dir': folder,
    }
    with subprocess.Popen(
        [*java, f'{class_path}:{folder}', 'SqlBaseline', name, sink],
        stdin=subprocess.PIPE,
        stderr=cluster.log,
        text=True,
        preexec_fn=die_with_parent,
    ) as process:
        try:
            with process.stdin:
                process.stdin.writelines(f'{key}={value}\n' for key, value in properties.items())
            return cluster.output_rate(sink, records * outputs) / outputs
        finally:
            process.kill()


def report_throughput(cluster, name, records, rounds):
    cluster.create_readings(records)
    with Folder() as folder:
        pairs = [
            (
                sql_rate(cluster, name, f'sql_{n}', records),
                baseline_rate(cluster, name, f'hand_{n}', records, folder),
            )
            for n in range(rounds)
        ]
    sql, baseline = map(statistics.median, zip(*pairs))
    print(f'{name}: {sql:,.0f} records a second, by hand {baseline:,.0f}: {sql / baseline:.0%} (goal 70%)')


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        '--thousands',
        type=int,
        default=300,
        help='thousands of records for the count; the filter gets three times as many',
    )
    parser.add_argument(
        '--rounds', type=int, default=3, help='runs of each query and of its baseline, in alternation'
    )
    options = parser.parse_args()

    starts = []
    for name, factor in ('filter', 3000), ('count', 1000):
        with Cluster() as cluster:
            starts.append(cluster.start_seconds)
            report_throughput(cluster, name, options.thousands * factor, options.rounds)

    with Cluster() as cluster:
        starts.append(cluster.start_seconds)
        report_five_queries(cluster)

    print(
        f'cluster and server ready: median {statistics.median(starts):.1f} s, slowest {max(starts):.1f} s '
        '(goal 5)'
    )


if __name__ == '__main__':
    main()
