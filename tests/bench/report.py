"""report.py OUTPUT MEGABYTES BENCH_COMMAND...: measures, and then writes RESULTS.md and its chart.
tests/bench/run calls it.
"""

import datetime
import os
import pathlib
import platform
import re
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
from harness import apache_kafka
import confluent_kafka
import security
from harness.server import BIN, Folder, Server, ripariumctl

CHART_TITLES = {
    'exec to first acks=all record': 'Start to the first record',
    'idle, empty: resident': 'Idle memory',
    'idle, empty: CPU': 'Idle CPU',
    'produce, RF 3 acks=all, 1000 B: CPU': 'CPU to produce, three replicas',
    'produce, plaintext': 'CPU to produce, one broker',
    'produce, TLS': 'CPU to produce, one broker, TLS',
    'fetch, plaintext': 'CPU to fetch, one broker',
    'fetch, TLS': 'CPU to fetch, one broker, TLS',
}


def measure_cluster(command):
    """Returns {measure: (Riparium's value, Kafka's value, unit)}."""
    rows = re.findall(
        r'^\| (.+) \| (\d\S*) (.+) \| (\d\S*) \3 \|',
        subprocess.check_output(command, text=True),
        re.MULTILINE,
    )
    return {name: (float(ours), float(theirs), unit) for name, ours, unit, theirs in rows}


def measure_tls(megabytes):
    """Returns rows like measure_cluster()."""
    with Folder() as folder:
        records = security.write_records(folder, megabytes)
        with Server(
            '--preset', 'single', '--listeners', 'plaintext,tls', '--data-dir', f'{folder}/data'
        ) as server:
            server.ctl('topic', 'create', 'bench:1')
            ours = security.compare(
                {name: ([server.pid], server.ready, name.lower()) for name in ('plaintext', 'TLS')}, records
            )
        theirs = security.against_kafka(server.ready, records)
    return {
        f'{action}, {name}': (ours[name][index], theirs[f'Apache Kafka, {name}'][index], 's/GB')
        for index, action in enumerate(('produce', 'fetch'))
        for name in ours
    }


def number(value):
    return f'{value:,.0f}' if value >= 100 else f'{value:.3g}'


def table(rows):
    lines = [
        f'| {name} | {number(ours)} {unit} | {number(theirs)} {unit} | '
        f'{number(ours / theirs) if theirs else ""} |'
        for name, (ours, theirs, unit) in rows.items()
    ]
    return '\n'.join(
        ['| Measure | Riparium | Apache Kafka | Ratio |', '| --- | ---: | ---: | ---: |', *lines]
    )


def chart(rows):
    colors = '#0b7a75', '#70777f'
    parts = [
        f'<text x="16" y="28" font-weight="bold" fill="{colors[0]}">■ Riparium</text>',
        f'<text x="120" y="28" font-weight="bold" fill="{colors[1]}">■ Apache Kafka '
        f'{apache_kafka.VERSION}</text>',
        '<text x="764" y="28" text-anchor="end">Shorter is better. Each pair has its own scale.</text>',
    ]

    top = 50
    for name, title in CHART_TITLES.items():
        *values, unit = rows[name]
        parts.append(f'<text x="16" y="{top + 20}">{title}</text>')

        for value, color, y in zip(values, colors, (top, top + 17)):
            width = max(1, round(390 * value / (max(values) or 1)))
            parts += [
                f'<rect x="250" y="{y}" width="{width}" height="14" fill="{color}"/>',
                f'<text x="{256 + width}" y="{y + 12}">{number(value)} {unit}</text>',
            ]
        top += 46

    return '\n'.join(
        [
            f'<svg xmlns="http://www.w3.org/2000/svg" width="780" height="{top}" viewBox="0 0 780 {top}" '
            'font-family="sans-serif" font-size="13">',
            '<rect width="100%" height="100%" fill="white"/>',
            *parts,
            '</svg>\n',
        ]
    )


def machine():
    model = re.findall(r'model name\s*: (.+)', pathlib.Path('/proc/cpuinfo').read_text()) or [
        platform.machine()
    ]
    memory = os.sysconf('SC_PHYS_PAGES') * os.sysconf('SC_PAGE_SIZE') / 2**30
    return (
        f'{os.cpu_count()} x {model[0]}, {memory:.0f} GiB, '
        f'{platform.freedesktop_os_release()["PRETTY_NAME"]}, '
        f'load average {os.getloadavg()[0]:.1f} at the start'
    )


def handwritten_section():
    """Returns the end of the checked-in page, which has the results of the other benchmarks."""
    page = pathlib.Path(__file__).with_name('RESULTS.md').read_text()
    return page[page.index('## Other benchmarks') :]


def main():
    output, megabytes = pathlib.Path(sys.argv[1]), int(sys.argv[2])
    output.mkdir(parents=True, exist_ok=True)
    kept = handwritten_section()
    began, host = time.monotonic(), machine()
    cluster = measure_cluster(sys.argv[3:])
    tls = measure_tls(megabytes)
    (output / 'results.svg').write_text(chart(cluster | tls))
    (output / 'RESULTS.md').write_text(f"""# Benchmark results, {datetime.date.today()}

`tests/bench/run` wrote this page in {time.monotonic() - began:.0f} seconds.

![Start time, memory and CPU of Riparium and Apache Kafka](results.svg)

- Machine: {host}.
- Servers: {ripariumctl('--version').strip()} from the build `{BIN.parent.name}`, and Apache Kafka {apache_kafka.VERSION} with a heap of 1 GB for each node.
- Client: librdkafka {confluent_kafka.libversion()[0]} on the same machine, with up to {megabytes} MB in each round.

CPU and memory are those of the servers only. Each load has one warm-up round, so a JVM that has run for hours may do better.

## Three brokers

The preset `ha` alternates with three combined Kafka nodes. Each figure is the mean of two runs.

{table(cluster)}

## CPU with and without TLS

One broker serves kcat, with records of 1 KB. Kafka then runs on the same data and certificates. Each figure is the median of {security.TURNS} rounds.

{table(tls)}

{kept}""")
    print(f'Wrote {output / "RESULTS.md"}')


if __name__ == '__main__':
    main()
