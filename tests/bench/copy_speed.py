#!/usr/bin/python3
"""Compares `ripariumctl copy` with MirrorMaker 2 on the same topic, between two single-broker clusters. Use
an idle machine.

The copier is timed from its start to its exit, without verification. MirrorMaker 2 is timed from its first
record to its last, so that the start of the JVM does not count. The exit code is 1 if the copier is not twice
as fast or needs more than 150 MB.
"""

import argparse
import contextlib
import os
import pathlib
import random
import re
import subprocess
import sys
import time

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
from harness import apache_kafka
import confluent_kafka
from harness import copying
from harness.raw_client import ctl_output
from harness.server import Folder, Server, die_with_parent

MIRROR_MAKER = 'mirror-maker'
apache_kafka.OPTIONAL_ARTIFACTS[MIRROR_MAKER] = [
    f'org.apache.kafka:{part}:{apache_kafka.VERSION}' for part in ('connect-mirror', 'connect-runtime')
]
TOPIC, RECORD_BYTES, TIMEOUT = 'bench', 1000, 1800
MIN_RATIO, MAX_MEGABYTES = 2, 150


def fill(bootstrap, records, options):
    text = os.urandom(1 << 20).hex().encode()
    producer = confluent_kafka.Producer(
        {
            'bootstrap.servers': bootstrap,
            'enable.idempotence': True,
            'compression.type': options.codec,
            'batch.size': options.batch_size,
            'linger.ms': 50,
            'log_level': 0,
        }
    )
    for number in range(records):
        at = random.randrange(len(text) - RECORD_BYTES)
        copying.produce(
            producer,
            TOPIC,
            partition=number % options.partitions,
            key=b'%d' % number,
            value=text[at : at + RECORD_BYTES],
        )
    assert producer.flush(TIMEOUT) == 0


def peak_megabytes(process):
    """Returns 0 once the process has exited. The ru_maxrss of wait4 would include this script's memory at the
    fork.
    """
    with contextlib.suppress(OSError, TypeError):
        return (
            int(re.search(r'VmHWM:\s*(\d+)', pathlib.Path(f'/proc/{process.pid}/status').read_text())[1])
            * 1024
            / 1e6
        )
    return 0


def time_copier(folders, records, *arguments):
    """Returns the seconds and the peak memory."""
    started, peak = time.monotonic(), 0
    with copying.Copy(*folders, '--topic', TOPIC, *arguments) as copy:
        while copy.process.poll() is None:
            peak = max(peak, peak_megabytes(copy.process))
            time.sleep(0.02)
        seconds, summary = time.monotonic() - started, copy.finish()
    assert summary['records'] == records, summary
    return seconds, peak


def time_mirror_maker(folder, source, target, records, partitions):
    settings = {
        'clusters': 'source,target',
        'source.bootstrap.servers': source.bootstrap,
        'target.bootstrap.servers': target.bootstrap,
        'source->target.enabled': 'true',
        'source->target.topics': TOPIC,
        'tasks.max': min(partitions, os.cpu_count()),
        'replication.factor': 1,
        'sync.topic.acls.enabled': 'false',
        'emit.heartbeats.enabled': 'false',
        'emit.checkpoints.enabled': 'false',
        **{
            f'{topic}.replication.factor': 1
            for topic in (
                'checkpoints.topic',
                'heartbeats.topic',
                'offset-syncs.topic',
                'offset.storage',
                'status.storage',
                'config.storage',
            )
        },
    }

    file, log = pathlib.Path(folder, 'mm2.properties'), pathlib.Path(folder, 'mm2.log')
    file.write_text(''.join(f'{key}={value}\n' for key, value in settings.items()))

    command = [
        'java',
        '-Xmx2g',
        '-cp',
        f'{apache_kafka.FOLDER / MIRROR_MAKER}/*',
        'org.apache.kafka.connect.mirror.MirrorMaker',
        file,
        '--clusters',
        'target',
    ]
    with (
        log.open('wb') as output,
        subprocess.Popen(command, stdout=output, stderr=output, preexec_fn=die_with_parent) as process,
        copying.Consumer(target.bootstrap) as observer,
    ):
        try:
            deadline, started = time.monotonic() + TIMEOUT, None
            while True:
                copied = copying.total_end_offset(observer, f'source.{TOPIC}', partitions)
                if copied >= records:
                    assert started, 'the topic is too small to time MirrorMaker 2'
                    return time.monotonic() - started, peak_megabytes(process)

                assert process.poll() is None and time.monotonic() < deadline, log.read_text()[-3000:]
                if not started and copied:
                    started = time.monotonic()
                time.sleep(0.05 + partitions / 5000)
        finally:
            process.kill()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--megabytes', type=int, default=2000)
    parser.add_argument('--partitions', type=int, default=12)
    parser.add_argument('--codec', default='none', choices=('none', 'gzip', 'snappy', 'lz4', 'zstd'))
    parser.add_argument(
        '--batch-size',
        type=int,
        default=1_000_000,
        help="the source's batch size in bytes; Java's default is 16384",
    )
    options = parser.parse_args()

    if reason := apache_kafka.missing(MIRROR_MAKER):
        sys.exit(reason)

    records = options.megabytes * 1_000_000 // RECORD_BYTES
    with contextlib.ExitStack() as stack:
        *folders, scratch = (stack.enter_context(Folder()) for _ in range(3))
        source, target = (
            stack.enter_context(Server('--preset', 'single', '--data-dir', folder)) for folder in folders
        )

        ctl_output(folders[0], 'topic', 'create', TOPIC, '--partitions', options.partitions)
        fill(source.bootstrap, records, options)
        os.sync()

        copier = time_copier(folders, records, '--no-verify')
        verification = time_copier(folders, 0)

        ctl_output(folders[1], 'topic', 'delete', TOPIC, '--yes')
        os.sync()
        mirror_maker = time_mirror_maker(scratch, source, target, records, options.partitions)

    print(
        f'{options.megabytes} MB in {options.partitions} partitions, codec {options.codec}, batches of up '
        f'to {options.batch_size} bytes'
    )
    for name, (seconds, peak) in (
        ('ripariumctl copy', copier),
        ('its verification', verification),
        ('MirrorMaker 2', mirror_maker),
    ):
        print(f'{name:17} {seconds:7.1f} s {options.megabytes / seconds:7.1f} MB/s   peak RSS {peak:5.0f} MB')

    ratio, peak = mirror_maker[0] / copier[0], max(copier[1], verification[1])
    print(
        f'The copier is {ratio:.1f} times as fast (goal: {MIN_RATIO}), in {peak:.0f} MB (goal: '
        f'{MAX_MEGABYTES}).'
    )
    sys.exit(0 if ratio >= MIN_RATIO and peak <= MAX_MEGABYTES else 1)


if __name__ == '__main__':
    main()
