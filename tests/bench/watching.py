#!/usr/bin/python3
"""tests/bench/watching.py [BEFORE]: measures the cost of request capture for a producer, and the time to
scrape 10,000 partitions. BEFORE is a ripariumctl without metrics, for comparison. It uses three brokers,
kcat, acks=all and 1 KB records. Use an idle machine.
"""

import contextlib
import pathlib
import statistics
import subprocess
import sys
import time

sys.dont_write_bytecode = True
from security import Folder, Server, cpu_seconds, ctl_output, until
from harness.prometheus import WEB
from harness.server import CTL

TURNS = 11


def turn(server, records, batch, capturing):
    """Returns the elapsed seconds and the cluster's CPU seconds."""
    folder = server.ready['data_dir']
    ctl_output(folder, 'topic', 'create', 'bench:6')

    with contextlib.ExitStack() as stack:
        if capturing:  # Everything is captured, but the filter prints almost nothing.
            capture = stack.enter_context(
                subprocess.Popen(
                    [
                        CTL,
                        '--data-dir',
                        folder,
                        'client',
                        'capture',
                        '--follow',
                        '--include-inter-broker',
                        '--api',
                        'EndTxn',
                    ],
                    stderr=subprocess.PIPE,
                )
            )
            stack.callback(capture.kill)
            capture.stderr.readline()

        begun = time.monotonic(), cpu_seconds([server.pid])
        subprocess.run(
            [
                'kcat',
                '-b',
                server.bootstrap,
                '-P',
                '-t',
                'bench',
                f'-Xbatch.num.messages={batch}',
                '-l',
                records,
            ],
            check=True,
        )
        took = time.monotonic() - begun[0], cpu_seconds([server.pid]) - begun[1]

    ctl_output(folder, 'topic', 'delete', 'bench', '--yes')
    return took


def main():
    with contextlib.ExitStack() as stack:
        home = pathlib.Path(stack.enter_context(Folder()))
        servers = {}
        for name, program in [('before', path) for path in sys.argv[1:]] + [
            ('metrics', CTL),
            ('request capture', CTL),
        ]:
            servers[name] = Server('--preset', 'ha', '--data-dir', str(home / name))
            servers[name].arguments[0] = program
            stack.enter_context(servers[name])
        for batch, count in (10_000, 200_000), (1, 50_000):
            (home / 'records').write_text(('x' * 1000 + '\n') * count)
            turns = [
                {
                    name: turn(server, home / 'records', batch, name == 'request capture')
                    for name, server in servers.items()
                }
                for _ in range(TURNS)
            ]
            for name in servers:
                low, middle, high = statistics.quantiles(count / one[name][0] for one in turns)
                print(
                    f'batches of {batch}, {name}: {middle:.0f} records/s (quartiles {low:.0f}, {high:.0f}), '
                    f'{statistics.median(one[name][1] for one in turns) / count * 1e6:.2f} us of CPU each',
                    flush=True,
                )
        ctl_output(home / 'metrics', 'metrics', 'open')
        ctl_output(home / 'metrics', 'topic', 'create', *(f'many-{n}:1000' for n in range(10)))

        def scrape():
            begun = time.monotonic()
            page = WEB.open(f'http://{servers["metrics"].address()[0]}:11001/metrics').read()
            return time.monotonic() - begun, page.count(b'\n')

        until(lambda: scrape()[1] > 80_000, 'all partitions')
        times = sorted(scrape()[0] for _ in range(TURNS))
        print(
            f'a scrape of {scrape()[1]} lines: {1000 * statistics.median(times):.0f} ms, at worst '
            f'{1000 * times[-1]:.0f}'
        )


if __name__ == '__main__':
    main()
