#!/usr/bin/python3
"""Measures what a scenario adds to its declared waits, the time and memory to check a million records, and
the time of `all`.

Use an idle machine. The exit code is 1 if a goal is missed.
"""

import json
import os
import pathlib
import statistics
import subprocess
import sys
import time

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
from harness import registries
from harness.server import CTL, ROOT, Folder, Server

RECORDS, RUNS, JOBS = 1_000_000, 5, 4
# Load generators stand for the application, so that its own start and commit interval are not measured.
WAITS = {
    'topics': [{'name': 'orders', 'partitions': 6}],
    'load': [{'produce': 'orders', 'rate': 100}],
    'steps': [
        {'run': 'fault link set a b --latency 5ms'},
        {'wait': '1s'},
        {'run': 'fault heal'},
        {'wait': '1s'},
    ],
}
DECLARED_SECONDS = 2
AUDIT = {
    'application': {'input_topic': 'orders', 'output_topic': 'invoices'},
    'load': [{'produce': 'invoices', 'rate': 10}],
    'steps': [
        {
            'shell': f'kcat -P -b $KAFKA_BOOTSTRAP_SERVERS -t {topic} -K "|" -X enable.idempotence=true -X '
            'linger.ms=50 '
            '-X queue.buffering.max.messages=20000 -l records.txt',
            'timeout': '10min',
        }
        for topic in ('orders', 'invoices')
    ],
    'checks': {'delivery': 'exactly-once'},
}


def run(folder, scenario, *options):
    """Returns the last time of each kind of event and of the exit, the checks' details, and the resource
    usage of the runner.
    """
    (folder / 'bench.yaml').write_text(json.dumps({'version': 1, **scenario}))

    started, times, details = time.monotonic(), {}, []
    with subprocess.Popen(
        [CTL, 'scenario', 'run', 'bench.yaml', '--yes', '-o', 'json', *options],
        cwd=folder,
        stdout=subprocess.PIPE,
    ) as runner:
        for event in map(json.loads, runner.stdout):
            times[event['event']] = time.monotonic() - started
            details.append(event.get('detail') or event.get('reason'))
        _, status, usage = os.wait4(runner.pid, 0)

    assert status == 0, [*filter(None, details)]
    return {**times, 'exit': time.monotonic() - started}, details, usage


def measure_overhead(folder, phase):
    """Brokers report traffic at each full second, so the result depends on `phase`, the fraction of a second
    at the start.
    """
    time.sleep((phase - time.time()) % 1)
    return run(folder, WAITS, '--allow-no-comparison')[0]['exit'] - DECLARED_SECONDS


def measure_audit(folder):
    """Each record has its own key, which needs the most memory."""
    rest = json.dumps(
        {
            'status': 'placed',
            'placed_at': '2026-01-01T00:00:00.000Z',
            'currency': 'EUR',
            'total': 79.0,
            'items': [{'sku': 'LP-402', 'name': 'Desk lamp, oak', 'quantity': 1, 'price': 79.0}],
            'ship_to': {'city': 'Austin', 'country': 'US'},
        }
    )[1:]
    with open(folder / 'records.txt', 'w') as file:
        file.writelines(f'{number}|{{"order_id": "o{number}", {rest}\n' for number in range(RECORDS))

    with Server('--preset=single', '--data-dir', str(folder / 'data')) as server:
        for topic in 'orders', 'invoices':
            server.ctl('topic', 'create', topic, '--partitions=6')
        times, details, usage = run(folder, AUDIT, '--data-dir', folder / 'data')

    assert f'{RECORDS} records: 0 missing 0 duplicated.' in [it.replace(',', '') for it in details if it], (
        details
    )
    return times['exit'] - times['checking'], usage.ru_maxrss * 1024 / 1e6


def measure_all(folder):
    started = time.monotonic()
    subprocess.run(
        [
            CTL,
            'scenario',
            'run',
            'all',
            f'--jobs={JOBS}',
            '--seed=1',
            '--input-topic=orders',
            '--output-topic=invoices',
            '--',
            sys.executable,
            ROOT / 'resources/examples/scenarios/bad_record.py',
            '--fixed',
        ],
        cwd=folder,
        env=registries.python_environment(),
        stdout=sys.stderr,
        check=True,
    )
    return time.monotonic() - started


def main():
    with Folder() as name:
        folder = pathlib.Path(name)
        added = [measure_overhead(folder, number / RUNS) for number in range(RUNS)]
        seconds, megabytes = measure_audit(folder)
        seconds_of_all = measure_all(folder)

    rows = [
        ('added to the declared waits, with the start of the cluster', statistics.median(added), 1, 's'),
        (f'the same in the slowest of {RUNS} runs', max(added), 1, 's'),
        ('checking a million inputs against a million outputs', seconds, 10, 's'),
        ("the runner's peak memory for that", megabytes, 200, 'MB'),
        (f'`all` with --jobs {JOBS}', seconds_of_all, 300, 's'),
    ]
    for title, value, goal, unit in rows:
        print(f'| {title} | {value:.3g} {unit} | {goal} {unit} |')
    return any(value > goal for _, value, goal, _ in rows)


if __name__ == '__main__':
    sys.exit(main())
