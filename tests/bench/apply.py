#!/usr/bin/env python3
"""tests/bench/apply.py [KIND ...]: checks that `apply` and `dump` cost no more than their job.

For each kind of resource, it starts a new cluster with a usual number of them, and another with ten times as
many. The cost is the CPU time of the command and of the cluster. It exits with 1 if a cost grows too fast.
"""

import json
import os
import pathlib
import resource
import sys
import time
from collections.abc import Callable
from dataclasses import dataclass

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
from harness.server import Folder, Server, run_cli

SCALE = 10
MAX_GROWTH = 2 * SCALE  # Sorting and cache misses add a little. Quadratic work would give 100.
MIN_SECONDS = 0.05  # A shorter time is mostly noise, so it counts as this much.
TIMEOUT_SECONDS = 1800

Item = dict[str, object]


@dataclass(frozen=True)
class Kind:
    section: str
    usual_count: int
    item: Callable[[int], Item]


@dataclass(frozen=True)
class Cost:
    cpu_seconds: float
    wall_seconds: float


def topic(number: int) -> Item:
    return {'name': f'topic-{number}', 'partitions': 3}


def topic_with_configs(number: int) -> Item:
    config = {'retention.ms': 1_000_000 + number, 'cleanup.policy': 'compact', 'segment.ms': 3_600_000}
    return {'name': f'topic-{number}', 'partitions': 1, 'config': config}


def seeded_topic(number: int) -> Item:
    return {'name': f'topic-{number}', 'partitions': 1, 'seed': 'seed.jsonl'}


def user(number: int) -> Item:
    return {'name': f'user-{number}', 'password_env': 'KAFKA_PASSWORD'}


def acl(number: int) -> Item:
    return {'principal': f'User:app-{number % 100}', 'topic': f'topic-{number}', 'operations': ['read']}


def quota(number: int) -> Item:
    return {'user': f'user-{number}', 'producer_byte_rate': 1_000_000}


def avro_record(name: str, field_count: int) -> str:
    fields = [{'name': f'field_{i}', 'type': ['null', 'string'], 'default': None} for i in range(field_count)]
    return json.dumps({'type': 'record', 'name': name, 'fields': fields})


def subject(number: int) -> Item:
    return {'subject': f'topic-{number}-value', 'schema': avro_record(f'Record{number}', 40)}


def version(number: int) -> Item:
    return {'subject': 'orders-value', 'schema': avro_record('Order', 40).replace('field_0', f'new_{number}')}


def template(number: int) -> Item:
    return {'name': f'template-{number}', 'value': '{"id": {{sequence}}}'}


KINDS = {
    'topics': Kind('topics', 500, topic),
    'configs': Kind('topics', 500, topic_with_configs),
    'seeds': Kind('topics', 30, seeded_topic),
    'users': Kind('users', 200, user),
    'acls': Kind('acls', 3000, acl),
    'quotas': Kind('quotas', 1500, quota),
    'subjects': Kind('schemas', 500, subject),
    'versions': Kind('schemas', 50, version),
    'templates': Kind('templates', 100, template),
}


def used_cpu_seconds(server: Server) -> float:
    """Adds up the cluster and the commands that have ended."""
    fields = pathlib.Path(f'/proc/{server.pid}/stat').read_text().rsplit(')', 1)[1].split()
    cluster = (int(fields[11]) + int(fields[12])) / os.sysconf('SC_CLK_TCK')
    commands = resource.getrusage(resource.RUSAGE_CHILDREN)
    return cluster + commands.ru_utime + commands.ru_stime


def cost_of(server: Server, *words: object) -> Cost:
    cpu_before, began = used_cpu_seconds(server), time.monotonic()
    run_cli(*words, '--data-dir', server.ready['data_dir'], timeout=TIMEOUT_SECONDS)
    return Cost(used_cpu_seconds(server) - cpu_before, time.monotonic() - began)


def measure(kind: Kind, count: int) -> dict[str, Cost]:
    with Folder() as name:
        folder = pathlib.Path(name)
        full, empty = folder / 'full.json', folder / 'empty.json'
        full.write_text(json.dumps({kind.section: [kind.item(number) for number in range(count)]}))
        empty.write_text(json.dumps({kind.section: []}))
        (folder / 'seed.jsonl').write_text('{"id": 1}\n' * 100)

        with Server('--preset', 'single', '--schema-registry', '--data-dir', folder / 'data') as server:
            return {
                'apply': cost_of(server, 'apply', '--file', full),
                'again': cost_of(server, 'apply', '--file', full),
                'dump': cost_of(server, 'dump'),
                'prune': cost_of(server, 'apply', '--file', empty, '--prune', '--yes'),
            }


def main() -> int:
    names = sys.argv[1:] or list(KINDS)
    if not set(names) <= set(KINDS):
        sys.exit(f'{__doc__}\nThe kinds are: {", ".join(KINDS)}.')
    os.environ['KAFKA_PASSWORD'] = 'only-for-the-benchmark'

    is_linear = True
    for name in names:
        kind = KINDS[name]
        usual, large = measure(kind, kind.usual_count), measure(kind, SCALE * kind.usual_count)
        for step, cost in large.items():
            growth = cost.cpu_seconds / max(usual[step].cpu_seconds, MIN_SECONDS)
            is_linear = is_linear and growth <= MAX_GROWTH
            print(
                f'{kind.usual_count:5} {name:9} {step:5} {usual[step].cpu_seconds:6.2f} s of CPU; '
                f'{SCALE} times as many: {cost.cpu_seconds:6.2f} s ({growth:4.1f} times), '
                f'done after {cost.wall_seconds:.1f} s',
                flush=True,
            )
    return 0 if is_linear else 1


if __name__ == '__main__':
    sys.exit(main())
