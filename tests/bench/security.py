#!/usr/bin/python3
"""tests/bench/security.py [--against-kafka]: measures the broker's cost of TLS and encryption at rest, and
the effect of abusive connections. It uses one broker, librdkafka and 1 KB records. Apache Kafka runs on the
exported folder with the same certificates. Use an idle machine.
"""

import multiprocessing
import os
import pathlib
import statistics
import subprocess
import sys
import time

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
from harness import abusive_clients, apache_kafka
import confluent_kafka
from harness.raw_client import ctl_output
from harness.server import Folder, Server, die_with_parent
from harness.waiting import until

RECORD_BYTES = 1000
TURNS = 3


def cpu_seconds(pids):
    fields = [pathlib.Path(f'/proc/{pid}/stat').read_text().rsplit(')', 1)[1].split() for pid in pids]
    return sum(int(one[11]) + int(one[12]) for one in fields) / os.sysconf('SC_CLK_TCK')


def settings(ready, listener):
    tls = {'security.protocol': 'ssl', 'ssl.ca.location': ready['ca']} if listener == 'tls' else {}
    return {'bootstrap.servers': ready['listeners'][listener], **tls}


def kcat(ready, listener, *words):
    given = [f'-X{key}={value}' for key, value in settings(ready, listener).items()]
    return subprocess.run(
        ['kcat', '-q', *given, '-t', 'bench', *words],
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        timeout=300,
    )


def write_records(folder, megabytes):
    records = pathlib.Path(folder, 'records')
    records.write_bytes((b'x' * (RECORD_BYTES - 1) + b'\n') * (megabytes * 10**6 // RECORD_BYTES))
    return records


def cost(pids, ready, listener, records):
    """Returns the CPU seconds per gigabyte for producing and for consuming."""
    seconds, size = [cpu_seconds(pids)], records.stat().st_size
    for words in (
        ['-Pl', records],
        [
            '-Ce',
            f'-o-{size // RECORD_BYTES}',
            '-f',
            '',
            '-Xqueued.max.messages.kbytes=1000000',
            '-Xqueued.min.messages=1000000',
        ],
    ):
        kcat(ready, listener, *words).check_returncode()
        seconds.append(cpu_seconds(pids))
    return [(after - before) * 1e9 / size for before, after in zip(seconds, seconds[1:])]


def compare(ways, records):
    """Compares each setup with the first one, and returns the medians of cost(). The first round is a
    warm-up.
    """
    turns = [{name: cost(*way, records) for name, way in ways.items()} for _ in range(TURNS + 1)][1:]
    medians = {
        name: [statistics.median(turn[name][part] for turn in turns) for part in (0, 1)] for name in ways
    }
    plain = [
        seconds or float('nan') for seconds in next(iter(medians.values()))
    ]  # A small load takes less than a clock tick.
    for name, (write, read) in medians.items():
        print(
            f'| {name} | {write:.2f} ({write / plain[0]:.1f} x) | {read:.2f} ({read / plain[1]:.1f} x) |',
            flush=True,
        )
    return medians


def p99(producer, going_on):
    """Returns the p99 acknowledgement latency in milliseconds."""
    took = []
    while going_on(len(took)):
        began = time.perf_counter()
        producer.produce('bench', b'x')
        producer.poll(60)
        took.append(time.perf_counter() - began)
        time.sleep(0.001)
    return statistics.quantiles(took, n=100)[-1] * 1000


def abusive_connections(ready, other):
    """Flooding the `other` process shows how much of the latency is due to a busy machine alone."""
    producer = confluent_kafka.Producer(
        {**settings(ready, 'tls'), 'linger.ms': 0, 'on_delivery': lambda *_: None}
    )
    print(f'p99 of a producer: {p99(producer, lambda count: count < 3000):.2f} ms')
    with abusive_clients.stalled_connections(ready['listeners'], 5000):
        print(f'beside 5,000 stalled connections: {p99(producer, lambda count: count < 3000):.2f} ms')
    for where, flooded in (('its broker', ready), ('another process', other)):
        flood = multiprocessing.Process(
            target=abusive_clients.abort_handshakes, args=(flooded['listeners'], 10_000)
        )
        flood.start()
        print(
            f'beside 10,000 aborted handshakes at {where}: {p99(producer, lambda _: flood.is_alive()):.2f} ms'
        )


def floors(records):
    """Prints lower bounds for the two costs that a plaintext fetch avoids: encryption and copying."""
    for cipher, size in (('aes-128-gcm', 16384), ('aes-256-gcm', 4064)):
        output = subprocess.check_output(
            ['openssl', 'speed', '-mr', '-seconds', '1', '-bytes', str(size), '-evp', cipher],
            stderr=subprocess.DEVNULL,
        )
        print(f'{cipher} alone: {1e9 / float(output.split(b":")[-1]):.2f} CPU-seconds a GB')
    room, began = bytearray(64 << 10), time.process_time()
    with open(records, 'rb', buffering=0) as file:
        while file.readinto(room):
            pass
    print(
        'reading from the page cache alone: '
        f'{(time.process_time() - began) * 1e9 / records.stat().st_size:.2f} CPU-seconds a GB'
    )


def against_kafka(ready, records):
    if reason := apache_kafka.missing():
        sys.exit(reason)

    nodes = [
        subprocess.Popen(
            ['java', '-Xmx1g', '-cp', f'{apache_kafka.JARS}/*', 'kafka.Kafka', file],
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            preexec_fn=die_with_parent,
        )
        for file in ctl_output(ready['data_dir'], 'cluster', 'export-kafka').split('\n')
        if file.endswith('.properties')
    ]
    until(lambda: kcat(ready, 'tls', '-Cc1').returncode == 0, 'Apache Kafka')

    pids = [node.pid for node in nodes]
    medians = compare(
        {'Apache Kafka, plaintext': (pids, ready, 'plaintext'), 'Apache Kafka, TLS': (pids, ready, 'tls')},
        records,
    )

    for node in nodes:
        node.kill()
        node.wait()
    return medians


def main():
    with Folder() as folder:
        records = write_records(folder, 400)
        with (
            Server(*abusive_clients.SERVER_ARGS, '--data-dir', f'{folder}/plain') as plain,
            Server(
                *abusive_clients.SERVER_ARGS,
                '--data-dir',
                f'{folder}/locked',
                '--master-key',
                f'{folder}/key',
            ) as locked,
        ):
            for one in (plain, locked):
                ctl_output(one.ready['data_dir'], 'topic', 'create', 'bench:1')

            floors(records)
            abusive_connections(plain.ready, locked.ready)

            print('| CPU-seconds a GB | produce | fetch |\n| --- | --- | --- |')
            compare(
                {
                    'plaintext': ([plain.pid], plain.ready, 'plaintext'),
                    'TLS': ([plain.pid], plain.ready, 'tls'),
                    'encrypted at rest': ([locked.pid], locked.ready, 'plaintext'),
                },
                records,
            )

        if '--against-kafka' in sys.argv:
            against_kafka(plain.ready, records)


if __name__ == '__main__':
    main()
