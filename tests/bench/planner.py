#!/usr/bin/python3
"""Balances seeded skewed clusters, beside Apache Kafka's `kafka-reassign-partitions.sh --generate`.

Build the target riparium_planner_bench first, and use an idle machine. The columns are:
  before, after    the largest distance of a broker's bytes from its AZ's mean
  x_bound          the bytes copied, over the lower bound for even topics and a distance of 10 %
                   (seeded_clusters.h); it keeps each replica in its AZ: an estimate with six AZs
  kafka_GB         the bytes that the plan of --generate copies
  second_plan      the moves of another balance, after sizes and rates have drifted
"""

import pathlib
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.dont_write_bytecode = True
sys.path.insert(0, str(HERE.parent / 'interop'))
from harness import apache_kafka
from harness.server import CTL


def main():
    if reason := apache_kafka.missing():
        sys.exit(reason)

    with tempfile.TemporaryDirectory() as folder:
        program = pathlib.Path(CTL).with_name('riparium_planner_bench')
        heading, *lines = subprocess.check_output([program, folder], text=True).splitlines()

        clusters = [pathlib.Path(folder, line.split()[0]) for line in lines]
        generate = [
            'java',
            '-Dlog4j2.level=OFF',
            '-cp',
            f'{apache_kafka.JARS}/*',
            HERE / 'KafkaGenerate.java',
            *clusters,
        ]
        kafka_bytes = subprocess.check_output(generate, text=True).split()

    print(heading, ' kafka_GB')
    for line, copied in zip(lines, kafka_bytes, strict=True):
        print(f'{line} {int(copied) / 1e9:9.0f}')


if __name__ == '__main__':
    main()
