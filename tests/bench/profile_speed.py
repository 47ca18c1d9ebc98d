#!/usr/bin/python3
"""Compares the CPU time of a filter, `topic summarize` and `topic fields` with that of DuckDB on one thread,
which reads the same JSON lines from a file. It also measures the memory of ten million distinct values.

Use an idle machine. It downloads DuckDB. The exit code is 1 if a goal is missed.
"""

import argparse
import os
import pathlib
import statistics
import subprocess
import sys
import time

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
from harness import orders, registries
from harness.server import CTL, Folder, Server

RUNS, WEEK_MS, MAX_MEGABYTES = 5, 7 * 86_400_000, 500
FILTER = '$.status == "failed" && $.total > 199'
JOBS = {
    'filter': ('consume', '--where', FILTER),
    'summary': ('topic', 'summarize', '--by', '$.customer.country,hour', '--sum', '$.total'),
    'fields': ('topic', 'fields'),
}
QUERIES = {
    'filter': "SELECT * FROM read_json('{}') WHERE status = 'failed' AND total > 199",
    'summary': "SELECT customer.country, date_trunc('hour', created), count(*), sum(total) "
    "FROM read_json('{}') GROUP BY ALL",
}


def duckdb_seconds(query):
    """The time of the query alone, without starting Python or DuckDB."""
    sys.path.insert(0, str(registries.toolchain('duckdb')))
    import duckdb

    connection = duckdb.connect(config={'threads': 1})
    times = []
    for _ in range(RUNS):
        start = time.process_time()
        connection.execute(query).fetchall()
        times.append(time.process_time() - start)
    return statistics.median(times)


def measure(server, *words):
    """Returns the seconds of CPU, the seconds that passed, the megabytes and the exit code of the process."""
    start = time.monotonic()
    with subprocess.Popen(
        [CTL, *words, '-d', server.ready['data_dir']], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
    ) as process:
        _, status, usage = os.wait4(process.pid, 0)
    return usage.ru_utime + usage.ru_stime, time.monotonic() - start, usage.ru_maxrss / 1000, status


def speed_goals_are_met(server, lines):
    theirs = {job: duckdb_seconds(query.format(lines)) for job, query in QUERIES.items()}
    goals = {**theirs, 'fields': 3 * theirs['summary']}
    print(f'DuckDB: filter {theirs["filter"]:.2f} s, summary {theirs["summary"]:.2f} s of CPU.')

    are_met = True
    for job, words in JOBS.items():
        goal = goals[job]
        for kind in orders.FORMATS:
            runs = [measure(server, *words, kind) for _ in range(RUNS)]
            cpu, elapsed, megabytes, status = map(statistics.median, zip(*runs))
            assert status == 0, (job, kind)

            figures = f'{cpu:.2f} s of CPU (goal: {goal:.2f}), {elapsed:.2f} s, {megabytes:.0f} MB'
            print(f'{job} of {kind}: {figures}.')
            are_met &= cpu <= goal
            if kind == 'json':
                goal = 1.5 * cpu
    return are_met


def memory_goals_are_met(server, count):
    server.ctl('topic', 'create', 'ids:6')
    command = (
        f"""seq {count} | sed 's/.*/{{"id":&,"text":"order-&","again":-&}}/' | "$0" produce ids -d "$1" """
    )
    subprocess.run(['sh', '-c', command, CTL, server.ready['data_dir']], check=True)

    peaks = []
    for words in (
        ('fields', 'ids'),
        ('summarize', 'ids', '--distinct', '$.id'),
        ('summarize', 'ids', '--by', '$.text'),
        (
            'compare',
            'ids',
            'ids',
            '--by',
            '$.text',
            '--where',
            '$.id < 1990000',
            '--other-where',
            '$.id > 8010000',
        ),
    ):
        _, elapsed, megabytes, status = measure(server, 'topic', *words)
        outcome = 'refused' if status else 'answered'
        print(f'{" ".join(words)} of {count} records: {outcome} in {elapsed:.1f} s with {megabytes:.0f} MB.')
        peaks.append(megabytes)
    return max(peaks) <= MAX_MEGABYTES


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--records', type=int, default=1_000_000)
    count = parser.parse_args().records
    now_ms = int(time.time() * 1000)

    def records():
        return orders.generate(count, now_ms - WEEK_MS, now_ms, seed=1)

    with (
        Folder() as folder,
        Server('--preset', 'single', '--schema-registry', '--data-dir', folder) as server,
    ):
        lines = pathlib.Path(folder, 'orders.jsonl')
        with lines.open('wb') as file:
            file.writelines(orders.as_json(order) + b'\n' for _, _, order in records())
        for kind in orders.FORMATS:
            orders.write(server, kind, records(), kind)
        os.sync()

        print(f'{count} records of {lines.stat().st_size // count - 1} bytes.')
        results = [speed_goals_are_met(server, lines), memory_goals_are_met(server, 10 * count)]

    sys.exit(0 if all(results) else 1)


if __name__ == '__main__':
    main()
