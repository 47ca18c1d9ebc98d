#!/usr/bin/env python3
"""Measures how soon a connector runs and how much memory an idle worker needs. Arguments are plugins to install first. Needs an idle machine."""
import os
import pathlib
import statistics
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
import kafka_connect
from server import CTL

IDLE_SECONDS = 5


def measure():
    began = time.monotonic()
    with kafka_connect.ConnectServer('--preset', 'ha') as server:
        ready = time.monotonic()
        subprocess.run([CTL, 'connector', 'create', 'sink', '--config', 'connector.class=FileStreamSink', '--config', 'topics=orders',
                        '--config', f'file={os.devnull}'], check=True, capture_output=True)
        running = time.monotonic()
        time.sleep(IDLE_SECONDS)
        return ready - began, running - ready, server.workers()[0]['memory_bytes'] / 1e6


def main():
    kafka_connect.install(*sys.argv[1:])
    worker, connector, megabytes = map(statistics.median, zip(*(measure() for _ in range(3))))
    print(f'cluster and worker ready: {worker:.1f} s')
    print(f'connector RUNNING: {connector:.1f} s later ({connector / worker:.2f} times the start)')
    print(f'idle worker with that connector: {megabytes:.0f} MB')


if __name__ == '__main__':
    main()
