"""The contract test that every client library runs. Its results form the client table in engine/FIDELITY.md.

Each client is a program in peers/ that is started with the bootstrap addresses and accepts these commands
(see peer.py):

    produce TOPIC FIRST COUNT CODEC plain|idempotent
                                      Produce records from FIRST with acks=all: key k<n>, value <n>,
                                      header by=HEADER_VALUE.
    subscribe TOPIC GROUP MEMBERS classic|consumer
                                      Start MEMBERS consumers that read from the earliest offset and commit.
                                      A TOPIC that begins with ^ is a regular expression.
    read COUNT                        Wait for COUNT distinct records and return them: k1=1/HEADER_VALUE ...
    leave                             Commit and leave the group.
    transact TOPIC ID ROUNDS          Produce one record per transaction, back to back.
                                      Abort every second transaction.
    copy SOURCE TARGET GROUP COUNT    Copy the next COUNT records, each in a transaction with its offset.
    create TOPIC                      Create a topic with 2 partitions and retention.ms=1000000.
    alter TOPIC                       Change it to 4 partitions and retention.ms=2000000.
    describe TOPIC                    Return the partition count and retention.ms.
    drop TOPIC                        Delete the topic.
    admin_methods                     List the admin client's public methods, found by reflection.
    admin_steps NAME                  List the methods that the admin steps call, in order.
    admin_step NAME INDEX             Run one step. Return a pattern without spaces, then the result
                                      (or `error:` and the error) that must match it.
"""

import itertools
import json
import re
import subprocess
import time

import confluent_kafka
import confluent_kafka.admin

from harness import clients, fault_harness, segments, support
from harness.control import await_settled
from harness.peer import TIMEOUT, Unsupported
from harness.server import CTL, serve
from harness.transactions import read as read_values
from harness.waiting import retries, until

# Methods of admin clients that send no request of their own.
LOCAL_METHODS = {
    'close',
    'Close',
    'constructor',
    'disconnect',
    'logger',
    'on',
    'poll',
    'set_sasl_credentials',
    'metrics',
    'clientInstanceId',
    'registerMetricForSubscription',
    'unregisterMetricFromSubscription',
}


# The peers send the same header. librdkafka and kafka-python compress a batch only if that makes it smaller,
# and on a busy machine each batch can have a single record.
HEADER_VALUE = 'contract' * 16


def records(first, count):
    """Returns numbered records in the format of clients.py."""
    return [
        (b'k%d' % number, b'%d' % number, [('by', HEADER_VALUE.encode())])
        for number in range(first, first + count)
    ]


def printed_records(first, count):
    """Returns the same records as a peer's `read` command prints them."""
    return {f'k{number}={number}/{HEADER_VALUE}' for number in range(first, first + count)}


class Contract:
    """A TestCase mixin for one client. A subclass sets `name`, as in clients.tsv, and implements start()."""

    name = None

    @classmethod
    def start(cls):
        """Starts the client program and returns its Peer."""
        raise NotImplementedError

    def stop(self):
        self.peer.close()

    @classmethod
    def setUpClass(cls):
        serve(cls)

    def test_client_has_the_capabilities_listed_in_clients_tsv(self):
        """Each capability is a subtest. The client is restarted after a failure."""
        allowed = support.allowed()[self.name]
        self.peer = self.start()

        for capability, check in CAPABILITIES.items():
            started = time.monotonic()
            with self.subTest(client=self.name, capability=capability):
                try:
                    check(self, f'{self.name}-{capability}')
                except Unsupported:
                    self.assertNotIn(capability, allowed, 'the library has it no more')
                    continue
                except AssertionError as error:
                    self.peer.close()
                    self.peer = self.start()

                    if capability in allowed:
                        raise
                    print(f'{self.name} cannot {capability}: {error}')
                    continue

                print(f'{self.name} {capability}: {time.monotonic() - started:.1f} s')
                if capability not in allowed:
                    support.add_capability(self.name, capability)

        self.stop()

    def assert_same_records(self, actual, expected):
        self.assertEqual(set(actual) ^ expected, set())

    def groups(self, *args):
        actual = subprocess.run(
            [CTL, 'group', *args, '-o', 'json', '--bootstrap-server', self.server.bootstrap],
            capture_output=True,
            check=False,
        )
        return json.loads(actual.stdout) if actual.returncode == 0 else []

    def partitions(self, group):
        """Returns the group's partitions, each with its member and committed offset."""
        return [part for item in self.groups('describe', group) for part in item['partitions']]

    def until(self, what, condition):
        until(condition, what, TIMEOUT)


def produces(case, topic):
    clients.create_topic(case.server, topic)
    case.peer.call('produce', topic, 0, 100, 'none', 'plain')
    case.assertEqual(clients.Confluent.consume(case.server, topic, 100), records(0, 100))


def consumes(case, topic):
    clients.create_topic(case.server, topic)
    clients.Confluent.produce(case.server, topic, records(0, 100))
    case.peer.call('subscribe', topic, topic, 1, 'classic')
    case.assert_same_records(case.peer.call('read', 100), printed_records(0, 100))
    case.peer.call('leave')


def supports_codec(codec):
    """Returns a check that the client produces and consumes with this codec."""

    def round_trip(case, topic):
        clients.create_topic(case.server, topic)
        case.peer.call('produce', topic, 0, 50, codec, 'plain')
        case.assertEqual({batch.codec for batch in segments.batches(case.data_dir, topic)}, {codec})

        clients.Confluent.produce(case.server, topic, records(50, 50), codec)
        case.assertEqual(clients.Confluent.consume(case.server, topic, 100), records(0, 100))

        case.peer.call('subscribe', topic, topic, 1, 'classic')
        case.assert_same_records(case.peer.call('read', 100), printed_records(0, 100))
        case.peer.call('leave')

    return round_trip


def is_idempotent(case, topic):
    clients.create_topic(case.server, topic)
    for first in range(0, 100, 10):
        case.peer.call('produce', topic, first, 10, 'none', 'idempotent')
    case.assertEqual(clients.Confluent.consume(case.server, topic, 100), records(0, 100))
    case.assertNotIn(-1, {batch.producer_id for batch in segments.batches(case.data_dir, topic)})


def balances_group(protocol):
    """Returns a check that two members share a topic and that a later member resumes from their offsets."""

    def in_a_group(case, topic):
        clients.create_topic(case.server, topic, 4)

        def more(first):
            for partition in range(4):
                clients.Confluent.produce(
                    case.server, topic, records(first + 10 * partition, 10), partition=partition
                )

        more(0)
        case.peer.call('subscribe', topic, topic, 2, protocol)
        case.assert_same_records(case.peer.call('read', 40), printed_records(0, 40))

        def shared():
            owners = [part['member'] for part in case.partitions(topic)]
            return len(owners) == 4 and None not in owners and len(set(owners)) == 2

        case.until('each member reads some partitions', shared)
        case.assertEqual(
            [group['type'] for group in case.groups('list') if group['group'] == topic], [protocol]
        )
        more(40)
        case.assert_same_records(case.peer.call('read', 80), printed_records(0, 80))
        case.peer.call('leave')
        case.assertEqual(
            sum(part['committed'] for part in case.partitions(topic)), 80, 'everything is committed'
        )
        more(80)
        case.peer.call('subscribe', topic, topic, 1, protocol)
        case.assert_same_records(case.peer.call('read', 40), printed_records(80, 40))
        case.peer.call('leave')

    return in_a_group


def transacts(case, topic):
    clients.create_topic(case.server, topic)
    case.peer.call('transact', topic, topic, 10)
    case.assertEqual(read_values(case.server, topic, 0, 10), [b'%d' % number for number in range(0, 10, 2)])


def copies(case, topic):
    """Checks exactly-once processing: a second copier resumes where the first one stopped."""
    target = f'{topic}-target'
    clients.create_topic(case.server, topic)
    clients.create_topic(case.server, target)
    clients.Confluent.produce(case.server, topic, records(0, 30))
    case.peer.call('copy', topic, target, topic, 10)
    case.peer.call('copy', topic, target, topic, 20)
    case.assertEqual(read_values(case.server, target, 0, 30), [b'%d' % number for number in range(30)])
    case.assertEqual([part['committed'] for part in case.partitions(topic)], [30])


def administers(case, topic):
    case.peer.call('create', topic)
    case.until('the topic is described', lambda: case.peer.call('describe', topic) == ['2', '1000000'])
    case.peer.call('alter', topic)
    case.until(
        'the altered topic is described', lambda: case.peer.call('describe', topic) == ['4', '2000000']
    )
    case.peer.call('drop', topic)
    case.until(
        'the topic is gone', lambda: topic not in clients.admin(case.server).list_topics(timeout=30).topics
    )


def subscribes_by_regex(protocol):
    def to_matching_topics(case, name):
        for number, suffix in enumerate(['a', 'b', 'other']):
            clients.create_topic(case.server, f'{name}-{suffix}')
            clients.Confluent.produce(case.server, f'{name}-{suffix}', records(10 * number, 10))
        case.peer.call('subscribe', f'^{name}-[ab]$', name, 1, protocol)
        case.assert_same_records(case.peer.call('read', 20), printed_records(0, 20))
        case.peer.call('leave')

    return to_matching_topics


def prepare_admin_steps(server, name):
    """Creates a topic on brokers 1 to 3, a transactional ID that committed ten records, and a group at offset
    5, all called `name`.
    """
    admin = clients.admin(server)
    admin.create_topics([confluent_kafka.admin.NewTopic(name, 1, replica_assignment=[[1, 2, 3]])])[
        name
    ].result(TIMEOUT)

    settings = {'bootstrap.servers': server.bootstrap, 'log_level': 0}
    producer = confluent_kafka.Producer({**settings, 'transactional.id': name})
    consumer = confluent_kafka.Consumer({**settings, 'group.id': name})

    producer.init_transactions(TIMEOUT)
    producer.begin_transaction()
    for _ in range(10):
        producer.produce(name, b'record')
    producer.commit_transaction(TIMEOUT)

    consumer.commit(offsets=[confluent_kafka.TopicPartition(name, 0, 5)], asynchronous=False)
    consumer.close()


def calls_the_whole_admin_api(case, name):
    """Fails if a new client release adds an admin method that has no step."""
    steps = case.peer.call('admin_steps', name)
    problems = [
        f'{method} has no step'
        for method in set(case.peer.call('admin_methods')) - set(steps) - LOCAL_METHODS
    ]

    prepare_admin_steps(case.server, name)
    for index, method in enumerate(steps):
        # The broker that answers a read may not have seen the last change yet.
        for _ in retries(10 if re.match('(?i)describe|list|fetch|metadata', method) else 0):
            expected, *result = case.peer.call('admin_step', name, index)
            text = ' '.join(result)
            if re.search(expected, text) and text.startswith('error:') == expected.startswith('error:'):
                break
        else:
            problems.append(f'{method}: expected {expected} in {text[:400]}')

    case.assertFalse(problems, '\n' + '\n'.join(problems))


def survives_failover(case, topic):
    """Kills the partition leader and then the group coordinator."""
    fault_harness.create(case.server, topic, 1, 3)
    case.peer.call('subscribe', topic, topic, 1, 'classic')

    for first in itertools.count(0, 20):
        case.peer.call('produce', topic, first, 20, 'none', 'plain')
        case.assert_same_records(case.peer.call('read', first + 20), printed_records(0, first + 20))
        if first == 40:
            break

        leader = clients.admin(case.server).list_topics(topic, timeout=30).topics[topic].partitions[0].leader
        broker = str(leader if first == 0 else fault_harness.coordinator(case.server, topic))

        fault_harness.run_ctl(case, case.data_dir, 'fault', 'broker', 'kill', broker)
        fault_harness.run_ctl(case, case.data_dir, 'fault', 'broker', 'start', broker)
        await_settled(case.data_dir)

    case.peer.call('leave')


CAPABILITIES = {
    'produce': produces,
    'consume': consumes,
    **{codec: supports_codec(codec) for codec in clients.CODECS[1:]},
    'idempotence': is_idempotent,
    'transactions': transacts,
    'exactly-once': copies,
    'groups': balances_group('classic'),
    'new-groups': balances_group('consumer'),
    'regex': subscribes_by_regex('classic'),
    'new-regex': subscribes_by_regex('consumer'),
    'admin': administers,
    'admin-api': calls_the_whole_admin_api,
    'failover': survives_failover,
}
