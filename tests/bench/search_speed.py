#!/usr/bin/python3
"""Compares the CPU time of `ripariumctl consume --grep` with `kcat -C | grep`, and measures the memory of
exports.

Use an idle machine. The window uses the same scan and writer. The exit code is 1 if a goal is missed.
"""

import argparse
import json
import os
import pathlib
import random
import shlex
import statistics
import subprocess
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
import confluent_kafka
from harness import copying
from harness.raw_client import ctl_output
from harness.server import CTL, Folder, Server

RECORD_BYTES, PARTITIONS, MATCH_EVERY, RUNS = 1000, 12, 10_000, 3
# With its default queue limits, librdkafka pauses for a second whenever the queue is full.
KCAT = 'kcat -C -e -q -X queued.max.messages.kbytes=2000000 -X queued.min.messages=10000000'
# The topic, the text that a user types, and the bytes that grep needs for the same matches.
SEARCHES = (
    ('text', 'needle', 'needle'),
    ('escaped', 'Nguyễn', r'Nguy\u1ec5n'),
    ('escaped', '"name":"nguyễn', r'"name": "Nguy\u1ec5n'),
)


def fill(bootstrap, records):
    text = os.urandom(1 << 20).hex()
    producer = confluent_kafka.Producer({'bootstrap.servers': bootstrap, 'linger.ms': 50})
    for number in range(records):
        at = random.randrange(len(text) - RECORD_BYTES)
        is_match = number % MATCH_EVERY == 0
        order = {
            'id': number,
            'name': 'Nguyễn Văn An' if is_match else 'Trần Thị Bình',
            'city': 'Hà Nội',
            'note': text[at : at + 100],
        }
        for topic, value in (
            ('text', text[at : at + RECORD_BYTES] + 'needle' * is_match),
            ('escaped', json.dumps(order)),
        ):
            copying.produce(producer, topic, partition=random.randrange(PARTITIONS), value=value.encode())
    assert producer.flush(600) == 0


def cpu_seconds(command, matches):
    with subprocess.Popen(command, shell=True, stdout=subprocess.PIPE) as process:
        assert sum(1 for _ in process.stdout) == matches, command
        usage = os.wait4(process.pid, 0)[2]
    return usage.ru_utime + usage.ru_stime


def search_is_cheaper(bootstrap, records, topic, typed, stored):
    commands = (
        f'{CTL} consume {topic} -b {bootstrap} --grep {shlex.quote(typed)}',
        f'{KCAT} -t {topic} -b {bootstrap} | grep -F {shlex.quote(stored)}',
    )
    runs = [
        [cpu_seconds(command, len(range(0, records, MATCH_EVERY))) for command in commands]
        for _ in range(RUNS)
    ]

    ours, kcat = map(statistics.median, zip(*runs))
    print(f'{typed} in {topic}: ripariumctl {ours:.2f} s of CPU, kcat and grep {kcat:.2f} s (goal: less).')
    return ours < kcat


def export_memory_is_constant(bootstrap, records, *options):
    peaks = []
    with subprocess.Popen(
        [CTL, 'consume', 'escaped', '-b', bootstrap, *options], stdout=subprocess.PIPE
    ) as process:
        for line_number, _ in enumerate(process.stdout):
            if line_number in (records * 30 // 100, records * 95 // 100):
                status = pathlib.Path(f'/proc/{process.pid}/status').read_text()
                peaks.append(int(status.split('VmHWM:')[1].split()[0]) / 1000)

    early, late = peaks
    print(
        f'Export with {shlex.join(options)}: at most {early:.0f} MB after 30 %, and {late:.0f} MB after 95 '
        '% (goal: within 20 %).'
    )
    return late <= early * 1.2


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--records', type=int, default=1_000_000)
    records = parser.parse_args().records

    with Folder() as folder, Server('--preset', 'single', '--data-dir', folder) as server:
        for topic in 'text', 'escaped':
            ctl_output(folder, 'topic', 'create', topic, '--partitions', PARTITIONS)
        fill(server.bootstrap, records)
        os.sync()

        results = [search_is_cheaper(server.bootstrap, records, *search) for search in SEARCHES]
        for options in ('--output', 'json'), ('--columns', 'time,$.id,$.name'):
            results.append(export_memory_is_constant(server.bootstrap, records, *options))

    sys.exit(0 if all(results) else 1)


if __name__ == '__main__':
    main()
