"""Reads record batch headers from log segments. It shares no code with the engine."""

import collections
import contextlib
import pathlib
import struct

HEADER = struct.Struct('>qiibIhiqqqhii')
NAMES = ('none', 'gzip', 'snappy', 'lz4', 'zstd')
Batch = collections.namedtuple('Batch', 'base_offset last_offset codec attributes producer_id records size')


def batches_of(path):
    """Returns the complete batches of a segment. A truncated tail ends the list, and a wrong magic byte
    raises an error.
    """
    data = pathlib.Path(path).read_bytes()

    at, found = 0, []
    while at + HEADER.size <= len(data):
        (base, length, _, magic, _, attributes, last_delta, _, _, producer_id, _, _, count) = (
            HEADER.unpack_from(data, at)
        )
        if length <= 0:
            break
        if magic != 2:
            raise AssertionError(f'{path} at {at}: magic {magic}')
        if at + 12 + length > len(data):
            break

        found.append(
            Batch(base, base + last_delta, NAMES[attributes & 7], attributes, producer_id, count, 12 + length)
        )
        at += 12 + length

    return found


def partition_folders(data_dir, topic, partition=0):
    return list(pathlib.Path(data_dir).glob(f'*/{topic}-{partition}'))


def sizes(data_dir, topic, partition=0):
    """Returns the total segment size of each replica. Segments may be deleted meanwhile."""
    found = []
    for folder in partition_folders(data_dir, topic, partition):
        found.append(0)
        for segment in folder.glob('*.log'):
            with contextlib.suppress(FileNotFoundError):
                found[-1] += segment.stat().st_size
    return found


def batches(data_dir, topic, partition=0):
    """Returns all batches of a partition in offset order."""
    found = []
    for folder in partition_folders(data_dir, topic, partition):
        for segment in sorted(folder.glob('*.log')):
            found += batches_of(segment)
    return found
