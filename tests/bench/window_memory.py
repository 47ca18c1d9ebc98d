#!/usr/bin/python3
"""Measures the resident heap of a window with the sample: over time, or while its cluster grows to 30
brokers and shrinks again. It needs Xvfb. Run it through tests/isolate.
"""

import argparse
import contextlib
import os
import pathlib
import re
import subprocess
import sys
import time

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
from harness.control import await_settled
from harness.server import BIN, Folder, ripariumctl
from idle_window import running

REPORT_MINUTES = 5


@contextlib.contextmanager
def window_with_sample():
    """Yields a function that runs a command on its cluster, and one that returns its MiB."""
    screen = 'Xvfb', '-displayfd', '1', '-screen', '0', '1440x900x24'
    with Folder() as home, running(*screen, stdout=subprocess.PIPE, text=True) as display:
        os.environ['DISPLAY'] = ':' + display.stdout.readline().strip()
        os.environ['XDG_DATA_HOME'] = home
        document, data = pathlib.Path(home, 'sample.riparium'), pathlib.Path(home, 'sample.data')
        document.write_text('{"version": 1, "name": "sample", "preset": "ha"}')

        def ctl(command):
            ripariumctl(*command.split(), '--data-dir', data)

        def resident_mib():
            status = pathlib.Path(f'/proc/{window.pid}/status').read_text()
            return int(re.search(r'RssAnon:\s*(\d+)', status)[1]) / 1024

        with running(BIN / 'riparium', '--start', document) as window:
            await_settled(data)
            ctl(f'topic create orders:6 -c retention.bytes={64 << 20} -c segment.bytes={16 << 20}')
            ctl('workload produce orders --name order-service --rate 50 --keys 200')
            ctl('workload consume orders --group sample-billing')
            yield ctl, resident_mib


def measure_over_time(resident_mib, minutes):
    previous = resident_mib()
    for minute in range(REPORT_MINUTES, minutes + 1, REPORT_MINUTES):
        time.sleep(60 * REPORT_MINUTES)
        current = resident_mib()
        growth = (current - previous) / REPORT_MINUTES
        print(f'minute {minute:3}: {current:6.1f} MiB, {growth:+.2f} MiB/min', flush=True)
        previous = current


def measure_resizing(ctl, resident_mib):
    def report(brokers):
        time.sleep(75)  # Free memory is returned once a minute.
        print(f'{brokers:2} brokers: {resident_mib():6.1f} MiB', flush=True)

    report(3)
    added = range(4, 31)
    for broker in added:
        ctl(f'broker create {"abc"[broker % 3]}')
    ctl('topic create wide:1000')
    ctl('workload produce wide --name flood --rate 5000')
    report(30)

    ctl('workload kill flood')
    ctl('topic delete wide --yes')
    for broker in added:
        ctl(f'broker delete {broker} --yes')
    report(3)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--minutes', type=int, default=90)
    parser.add_argument('--resize', action='store_true', help='grow and shrink the cluster instead')
    options = parser.parse_args()

    with window_with_sample() as (ctl, resident_mib):
        if options.resize:
            measure_resizing(ctl, resident_mib)
        else:
            measure_over_time(resident_mib, options.minutes)


if __name__ == '__main__':
    main()
