#!/usr/bin/python3
"""Compares `ripariumctl consume --grep` with `kcat -C | grep` on the same topic. Use an idle machine.

Both know only the bootstrap servers. The window's search uses the same scan. The exit code is 1 if kcat is faster.
"""
import argparse
import os
import pathlib
import random
import statistics
import subprocess
import sys
import time

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
import confluent_kafka
from harness import copying
from harness.raw_client import ctl_output
from harness.server import CTL, Folder, Server

TOPIC, NEEDLE, RECORD_BYTES, PARTITIONS, MATCH_EVERY, RUNS = 'bench', 'needle', 1000, 12, 10_000, 3


def fill(bootstrap, records):
    text = os.urandom(1 << 20).hex().encode()
    producer = confluent_kafka.Producer({'bootstrap.servers': bootstrap, 'linger.ms': 50})
    for number in range(records):
        at = random.randrange(len(text) - RECORD_BYTES)
        value = text[at:at + RECORD_BYTES] + (b'' if number % MATCH_EVERY else NEEDLE.encode())
        copying.produce(producer, TOPIC, partition=random.randrange(PARTITIONS), value=value)
    assert producer.flush(600) == 0


def seconds_of(command, matches):
    started = time.monotonic()
    output = subprocess.run(command, shell=True, capture_output=True, check=True).stdout
    assert len(output.splitlines()) == matches, command
    return time.monotonic() - started


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--megabytes', type=int, default=1000)
    records = parser.parse_args().megabytes * 1_000_000 // RECORD_BYTES

    with Folder() as folder, Server('--preset', 'single', '--data-dir', folder) as server:
        ctl_output(folder, 'topic', 'create', TOPIC, '--partitions', PARTITIONS)
        fill(server.bootstrap, records)
        os.sync()

        commands = (f'{CTL} consume {TOPIC} -b {server.bootstrap} --grep {NEEDLE}',
                    f'kcat -C -e -q -t {TOPIC} -b {server.bootstrap} -X queued.max.messages.kbytes=2000000 -X queued.min.messages=10000000 '
                    f'| grep -F {NEEDLE}')  # With its default queue limits, librdkafka pauses for a second whenever the queue is full.
        runs = [[seconds_of(command, len(range(0, records, MATCH_EVERY))) for command in commands] for _ in range(RUNS)]

    ours, kcat = map(statistics.median, zip(*runs))
    print(f'ripariumctl {ours:.2f} s, kcat and grep {kcat:.2f} s: {kcat / ours:.1f} times as fast (goal: 1).')
    sys.exit(0 if ours <= kcat else 1)


if __name__ == '__main__':
    main()
