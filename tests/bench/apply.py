#!/usr/bin/python3
"""tests/bench/apply.py [KIND ...]: checks that `apply` and `dump` cost no more than their job.

For each kind of resource, it starts a new cluster with a usual number of them, and another with ten times as
many. The cost is the CPU time of the command and of the cluster. It exits with 1 if a cost grows too fast.
"""

import contextlib
import json
import os
import pathlib
import resource
import sys
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
from harness import aws
from harness.kafka_connect import ConnectServer
from harness.lambda_case import create_cluster
from harness.server import Folder, Server, run_cli
from harness.streaming_sql import SqlCluster

SCALE = 10
MAX_GROWTH = 2 * SCALE  # Sorting and cache misses add a little. Quadratic work would give 100.
MIN_SECONDS = 0.05  # A shorter time is mostly noise, so it counts as this much.
TIMEOUT_SECONDS = 1800

Item = dict[str, object]


@dataclass(frozen=True)
class Cluster:
    pid: int
    data_dir: str


def served_by(
    server_type: type[Server], *options: str
) -> Callable[[pathlib.Path], contextlib.AbstractContextManager[Cluster]]:
    @contextlib.contextmanager
    def serve(folder: pathlib.Path) -> Iterator[Cluster]:
        with server_type('--preset', 'single', '--data-dir', str(folder), *options) as server:
            yield Cluster(server.pid, server.ready['data_dir'])

    return serve


@contextlib.contextmanager
def msk_cluster(folder: pathlib.Path) -> Iterator[Cluster]:
    """A cluster of an AWS account that has a service role."""
    with aws.Account(str(folder)) as account:
        account.service_role()
        create_cluster(account, 'shop', **aws.PLAIN)
        yield Cluster(account.pid, account.data_dir('shop'))


@dataclass(frozen=True)
class Kind:
    section: str
    usual_count: int
    item: Callable[[int], Item]
    serve: Callable[[pathlib.Path], contextlib.AbstractContextManager[Cluster]] = served_by(
        Server, '--schema-registry'
    )
    needs: tuple[
        tuple[str, Callable[[int], Item]], ...
    ] = ()  # Sections that are applied before the measurement.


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


def connector(number: int) -> Item:
    config = {'connector.class': 'FileStreamSink', 'topics': f'topic-{number}', 'file': os.devnull}
    return {'name': f'sink-{number}', 'config': config}


def stream(number: int) -> Item:
    source = f"KAFKA_TOPIC = 'topic-{number}', VALUE_FORMAT = 'JSON'"
    return {'text': f'CREATE STREAM s{number} (id INT) WITH ({source});'}


def function(number: int) -> Item:
    return {'name': f'function-{number}', 'command': 'true'}


def mapping(number: int) -> Item:
    return {'FunctionName': f'function-{number}', 'Topics': [f'topic-{number}'], 'StartingPosition': 'LATEST'}


def firehose_stream(number: int) -> Item:
    authentication = {'RoleARN': aws.SERVICE_ROLE, 'Connectivity': 'PRIVATE'}
    return {
        'DeliveryStreamName': f'stream-{number}',
        'MSKSourceConfiguration': {
            'TopicName': f'topic-{number}',
            'AuthenticationConfiguration': authentication,
        },
        'ExtendedS3DestinationConfiguration': {'RoleARN': aws.SERVICE_ROLE, 'BucketARN': 'arn:aws:s3:::lake'},
    }


TOPICS = ('topics', topic)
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
    'connectors': Kind('connectors', 5, connector, served_by(ConnectServer), (TOPICS,)),
    'sql': Kind('sql', 20, stream, served_by(SqlCluster), (TOPICS,)),
    'functions': Kind('functions', 10, function, msk_cluster),
    'mappings': Kind('mappings', 10, mapping, msk_cluster, (TOPICS, ('functions', function))),
    'firehose': Kind('firehose', 10, firehose_stream, msk_cluster, (TOPICS,)),
}


def process_tree_ticks(pid: int) -> int:
    """The CPU time of a process and its descendants, such as a Connect worker."""
    process = pathlib.Path(f'/proc/{pid}')
    fields = (process / 'stat').read_text().rsplit(')', 1)[1].split()
    ticks = sum(int(field) for field in fields[11:15])

    for children in process.glob('task/*/children'):
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # It has just ended.
            ticks += sum(process_tree_ticks(int(child)) for child in children.read_text().split())
    return ticks


def used_cpu_seconds(cluster: Cluster) -> float:
    """Adds up the cluster and the commands that have ended."""
    commands = resource.getrusage(resource.RUSAGE_CHILDREN)
    return process_tree_ticks(cluster.pid) / os.sysconf('SC_CLK_TCK') + commands.ru_utime + commands.ru_stime


def cost_of(cluster: Cluster, *words: object) -> Cost:
    cpu_before, began = used_cpu_seconds(cluster), time.monotonic()
    run_cli(*words, '--data-dir', cluster.data_dir, timeout=TIMEOUT_SECONDS)
    return Cost(used_cpu_seconds(cluster) - cpu_before, time.monotonic() - began)


def measure(kind: Kind, count: int) -> dict[str, Cost]:
    with Folder() as name:
        folder = pathlib.Path(name)
        (folder / 'seed.jsonl').write_text('{"id": 1}\n' * 100)

        def apply(section: str, items: list[Item], *options: str) -> Cost:
            file = folder / 'cluster.json'
            file.write_text(json.dumps({section: items}))
            return cost_of(cluster, 'apply', '--file', file, '--yes', *options)

        with kind.serve(folder / 'data') as cluster:
            for section, item in kind.needs:
                apply(section, [item(number) for number in range(count)])

            items = [kind.item(number) for number in range(count)]
            return {
                'apply': apply(kind.section, items),
                'again': apply(kind.section, items),
                'dump': cost_of(cluster, 'dump'),
                'prune': apply(kind.section, [], '--prune'),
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
