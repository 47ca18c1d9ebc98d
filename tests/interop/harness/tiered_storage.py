"""Helpers for the tests of tiered storage. A typical test:

with tiered_server() as server:
    create_tiered_topic(server, 'orders')
    records = fill(server, 'orders')
    await_offloaded(server, 'orders')
    assert read(server, 'orders', len(records)) == records
"""

import glob
import pathlib
import random

from harness.clients import Confluent
from harness.server import Server
from harness.waiting import until

SEGMENT_BYTES = 1024 * 1024  # Kafka's minimum.


def tiered_server(*arguments, preset='single', environment=None):
    """Returns a Server with tiered storage. Without --data-dir, its folder is temporary."""
    return Server('--preset', preset, '--tiered-storage', *map(str, arguments), environment=environment)


def create_tiered_topic(server, topic, partitions=1, **config):
    """Creates a topic whose closed segments leave the brokers once they are copied. Write `_` for `.` in
    config keys.
    """
    config = {
        'remote_storage_enable': 'true',
        'segment_bytes': SEGMENT_BYTES,
        'local_retention_bytes': 1,
        **config,
    }
    options = [
        word for key, value in config.items() for word in ('--config', f'{key.replace("_", ".")}={value}')
    ]
    server.ctl('topic', 'create', topic, '--partitions', str(partitions), *options)


def fill(server, topic, count=350, first=0, size=10000, partition=0):
    """Produces and returns records with the keys `first`, `first` + 1 and so on. The default fills three
    segments.
    """
    records = [(b'%d' % n, random.Random(n).randbytes(size), []) for n in range(first, first + count)]
    Confluent.produce(server, topic, records, partition=partition, enable_idempotence=True, batch_size=100000)
    return records


def read(server, topic, count, offset=0, partition=0):
    return Confluent.consume(server, topic, count, partition, offset)


def files_matching(server, pattern):
    """Unlike Path.glob, this tolerates folders that are deleted meanwhile."""
    root = server.ready['data_dir']
    return [pathlib.Path(root, name) for name in glob.glob(pattern, root_dir=root)]


def local_starts(server, topic, partition=0):
    """Returns the base offset of each replica's first local segment."""
    folders = files_matching(server, f'broker-*/{topic}-{partition}')
    return [min((int(file.stem) for file in folder.glob('*.log')), default=0) for folder in folders]


def await_offloaded(server, topic, offset=250, partition=0):
    """Waits until no replica has the records before `offset` on its disk."""
    try:
        until(
            lambda: min(local_starts(server, topic, partition), default=0) >= offset,
            f'{topic} is offloaded up to {offset}',
        )
    except AssertionError:
        print(
            *sorted(files_matching(server, f'broker-*/{topic}-{partition}/*.log')),
            server.ctl('cluster', 'tiered-storage', 'describe'),
            sep='\n',
        )
        raise


def remote_segments(server, topic, partition=0):
    """Returns the partition's .log objects in the default remote folder, in offset order."""
    files = files_matching(server, f'remote-storage/{topic}-{partition}-*/*.log')
    return sorted(files, key=lambda file: int(file.name.split('-')[0]))
