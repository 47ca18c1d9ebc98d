#!/usr/bin/python3
"""Measures the sample's workload while AZ b is cut off: the longest pause of a partition, the CPU time and
the disk writes.

Run it through tests/isolate, on an idle machine.
"""

import argparse
import itertools
import pathlib
import subprocess
import sys
import time

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
from harness.server import BIN, Folder, Server
from idle_window import cpu_seconds

WARM_UP_SECONDS, PHASE_SECONDS = 8, 20


def written_bytes(process):
    counters = dict(
        line.split(': ') for line in pathlib.Path(f'/proc/{process.pid}/io').read_text().splitlines()
    )
    return int(counters['write_bytes'])


def measure_phase(process):
    """Returns the percentage of a core, and the KiB written per second."""
    cpu, written = cpu_seconds(process), written_bytes(process)
    time.sleep(PHASE_SECONDS)
    return 100 * (cpu_seconds(process) - cpu) / PHASE_SECONDS, (
        written_bytes(process) - written
    ) / 1024 / PHASE_SECONDS


def longest_pause_seconds(server, partition, end_ms):
    read = [
        'kcat',
        '-C',
        '-e',
        '-q',
        '-b',
        server.bootstrap.split(',')[0],
        '-t',
        'orders',
        '-p',
        str(partition),
        '-f',
        '%T\n',
    ]
    times = [int(line) for line in subprocess.check_output(read, timeout=120).split() if int(line) < end_ms]
    return max(later - earlier for earlier, later in itertools.pairwise([*times, end_ms])) / 1000


def measure(name, programs, data):
    server = Server('--preset', 'ha', '--data-dir', data)
    server.arguments[0] = programs / 'ripariumctl'

    with server:

        def ctl(command):
            subprocess.run(
                [programs / 'ripariumctl', '--data-dir', data, *command.split()],
                check=True,
                capture_output=True,
            )

        ctl('topic create orders:6 -c message.timestamp.type=LogAppendTime')
        ctl('workload produce orders --name order-service --rate 50 --keys 200')
        ctl('workload consume orders --group sample-billing')
        time.sleep(WARM_UP_SECONDS)
        cpu_before, written = measure_phase(server.process)

        ctl('fault az cut b')
        cpu_during, _ = measure_phase(server.process)
        end_ms = time.time() * 1000

        ctl('workload kill order-service')
        pause = max(longest_pause_seconds(server, partition, end_ms) for partition in range(6))

    print(
        f'{name:10}pause {pause:4.1f} s of {PHASE_SECONDS}, CPU {cpu_before:.1f} % and {cpu_during:.1f} % '
        'during the cut, '
        f'disk {written:.0f} KiB/s',
        flush=True,
    )


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--baseline', type=pathlib.Path, help='also measure the programs in this folder')

    for name, programs in ('baseline', parser.parse_args().baseline), ('current', BIN):
        if programs:
            with Folder() as data:
                measure(name, programs, data)


if __name__ == '__main__':
    main()
