#!/usr/bin/python3
"""Measures the CPU time and traffic of a window that is open on Apache Kafka with 1,000 idle topics and 300
groups. It needs Xvfb.

Run it through tests/isolate, on an idle machine. The exit code is 1 if a page needs more than 4 % of a core
or 83 kB/s.
"""

import argparse
import contextlib
import os
import pathlib
import subprocess
import sys
import time

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
from harness import apache_kafka, large_cluster
from harness.server import BIN, Folder, die_with_parent

MAX_CPU_PERCENT, MAX_KILOBYTES = 4, 83
WARM_UP_SECONDS = 25


@contextlib.contextmanager
def running(*command, **options):
    with subprocess.Popen(command, preexec_fn=die_with_parent, **options) as process:
        try:
            yield process
        finally:
            process.terminate()


def cpu_seconds(process):
    fields = pathlib.Path(f'/proc/{process.pid}/stat').read_text().rpartition(')')[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf('SC_CLK_TCK')


@contextlib.contextmanager
def open_window(programs, bootstrap, page):
    """Yields a function that returns the window's CPU seconds, bytes and requests so far."""
    with (
        Folder() as home,
        large_cluster.CountingProxy() as proxy,
        running(
            'Xvfb', '-displayfd', '1', '-screen', '0', '1440x900x24', stdout=subprocess.PIPE, text=True
        ) as display,
    ):
        environment = {
            **os.environ,
            'DISPLAY': ':' + display.stdout.readline().strip(),
            'QT_QPA_PLATFORM': 'xcb',
            **{f'XDG_{kind}_HOME': f'{home}/{kind}' for kind in ('CONFIG', 'STATE', 'DATA')},
        }
        subprocess.run(
            [
                programs / 'ripariumctl',
                'context',
                'create',
                'kafka',
                '-b',
                bootstrap,
                '--socks-proxy',
                proxy.address,
            ],
            env=environment,
            check=True,
            capture_output=True,
        )

        settings = pathlib.Path(home, 'CONFIG/Riparium/Riparium.conf')
        settings.parent.mkdir(exist_ok=True)
        settings.write_text(f'[session]\nopen=context:kafka\ncluster=context:kafka\npage={page}\n')

        with running(programs / 'riparium', env=environment) as window:
            yield lambda: (cpu_seconds(window), sum(proxy.sizes), len(proxy.requests))
            assert window.poll() is None, 'the window has ended'


def measure(builds, bootstrap, page, seconds):
    """Runs the builds side by side. Returns whether the last one is within the limits."""
    with contextlib.ExitStack() as windows:
        counters = [
            windows.enter_context(open_window(programs, bootstrap, page)) for programs in builds.values()
        ]
        time.sleep(WARM_UP_SECONDS)
        before = [read() for read in counters]
        time.sleep(seconds)
        after = [read() for read in counters]

    for name, first, last in zip(builds, before, after):
        cpu, traffic, requests = ((end - start) / seconds for start, end in zip(first, last))
        print(
            f'{page:12}{name:10}{100 * cpu:6.1f} % of a core{traffic / 1000:7.0f} kB/s{requests:7.1f} '
            'requests/s',
            flush=True,
        )
    return 100 * cpu <= MAX_CPU_PERCENT and 0 < traffic / 1000 <= MAX_KILOBYTES


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--baseline', type=pathlib.Path, help='also measure the programs in this folder')
    parser.add_argument(
        '--bootstrap', help='use this plaintext cluster as it is, instead of starting one broker'
    )
    parser.add_argument('--pages', nargs='+', default=['home', 'topics', 'groups'])
    parser.add_argument('--seconds', type=int, default=60)
    options = parser.parse_args()

    with contextlib.ExitStack() as stack:
        if not (bootstrap := options.bootstrap):
            if reason := apache_kafka.missing():
                return reason
            host, port = stack.enter_context(apache_kafka.broker({}))
            bootstrap = f'{host}:{port}'
            large_cluster.populate(bootstrap, topics=1000, groups=300)

        builds = {'baseline': options.baseline, 'current': BIN} if options.baseline else {'current': BIN}
        passed = [measure(builds, bootstrap, page, options.seconds) for page in options.pages]
    return 0 if all(passed) else 1


if __name__ == '__main__':
    sys.exit(main())
