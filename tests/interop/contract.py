"""What every client library does with a cluster, whatever its language: the clients' table of engine/FIDELITY.md is made of it.

A client is a program of peers/ (peer.py says how it is talked to), started with the addresses of the brokers:

    produce TOPIC FIRST COUNT CODEC plain|idempotent  records n from FIRST on, acks=all: key k<n>, value <n>, header by=contract
    subscribe TOPIC GROUP MEMBERS classic|consumer    so many members that read from the start and commit what they read;
                                                      a TOPIC that begins with ^ is a regular expression
    read COUNT                                        what they have read, each record once, when it is so much: k1=1/contract ...
    leave                                             they leave, with all of that committed
    transact TOPIC ID ROUNDS                          a record n a transaction, back to back; every second one is aborted
    copy SOURCE TARGET GROUP COUNT                    the next COUNT records, each in a transaction with its offset
    create TOPIC                                      with 2 partitions and retention.ms=1000000
    alter TOPIC                                       4 partitions, retention.ms=2000000
    describe TOPIC                                    answers with both numbers
    drop TOPIC
    admin_methods                                     the public methods of its admin client, found by reflection
    admin_steps NAME                                  the methods that its steps call, in order
    admin_step NAME INDEX                             runs one: a pattern without spaces, then the result (or `error:` and the error) to match
"""
import itertools
import json
import re
import subprocess
import time

import clients
import confluent_kafka
import segments
import support
import survivor
from peer import PATIENCE, Missing
from server import CTL, serve
from transactions_test import read as read_values

# Methods of admin clients that send no request of their own.
LOCAL_METHODS = {'close', 'Close', 'constructor', 'disconnect', 'logger', 'on', 'poll', 'set_sasl_credentials', 'metrics', 'clientInstanceId',
                 'registerMetricForSubscription', 'unregisterMetricFromSubscription'}


def records(first, count):
    """The records n as clients.py has them."""
    return [(b'k%d' % number, b'%d' % number, [('by', b'contract')]) for number in range(first, first + count)]


def words(first, count):
    """The same as a client tells them."""
    return {f'k{number}={number}/contract' for number in range(first, first + count)}


class Contract:
    """For a TestCase: one client, named as in clients.tsv, and how its program is started."""
    name = None

    @classmethod
    def start(cls):
        """A Peer."""
        raise NotImplementedError

    def stop(self):
        self.peer.close()

    @classmethod
    def setUpClass(cls):
        serve(cls)

    def test_it_can_what_the_table_of_clients_says(self):
        """A capability fails for itself: the next one starts the client anew."""
        allowed = support.allowed()[self.name]
        self.peer = self.start()
        for capability, check in CAPABILITIES.items():
            began = time.monotonic()
            with self.subTest(client=self.name, capability=capability):
                try:
                    check(self, f'{self.name}-{capability}')
                except Missing:
                    self.assertNotIn(capability, allowed, 'the library has it no more')
                    continue
                except AssertionError as error:
                    self.peer.close()
                    self.peer = self.start()
                    if capability in allowed:
                        raise
                    print(f'{self.name} cannot {capability}: {error}')
                    continue
                print(f'{self.name} {capability}: {time.monotonic() - began:.1f} s')
                if capability not in allowed:
                    support.grow(self.name, capability)
        self.stop()

    def same(self, told, wanted):
        self.assertEqual(set(told) ^ wanted, set())

    def groups(self, *question):
        told = subprocess.run([CTL, 'group', *question, '--json', '--bootstrap', self.server.bootstrap], capture_output=True, check=False)
        return json.loads(told.stdout) if told.returncode == 0 else []

    def partitions(self, group):
        """Each with its member and what is committed."""
        return [part for one in self.groups('describe', group) for part in one['partitions']]

    def until(self, what, condition):
        deadline = time.monotonic() + PATIENCE
        while not condition():
            self.assertLess(time.monotonic(), deadline, what)


def produces(case, topic):
    clients.create_topic(case.server, topic)
    case.peer.ask('produce', topic, 0, 100, 'none', 'plain')
    case.assertEqual(clients.Confluent.consume(case.server, topic, 100), records(0, 100))


def consumes(case, topic):
    clients.create_topic(case.server, topic)
    clients.Confluent.produce(case.server, topic, records(0, 100))
    case.peer.ask('subscribe', topic, topic, 1, 'classic')
    case.same(case.peer.ask('read', 100), words(0, 100))
    case.peer.ask('leave')


def codes(codec):
    """Writes it, and reads what another wrote."""
    def both_ways(case, topic):
        clients.create_topic(case.server, topic)
        case.peer.ask('produce', topic, 0, 50, codec, 'plain')
        case.assertEqual({batch.codec for batch in segments.batches(case.data_dir, topic)}, {codec})
        clients.Confluent.produce(case.server, topic, records(50, 50), codec)
        case.assertEqual(clients.Confluent.consume(case.server, topic, 100), records(0, 100))
        case.peer.ask('subscribe', topic, topic, 1, 'classic')
        case.same(case.peer.ask('read', 100), words(0, 100))
        case.peer.ask('leave')
    return both_ways


def is_idempotent(case, topic):
    clients.create_topic(case.server, topic)
    for first in range(0, 100, 10):
        case.peer.ask('produce', topic, first, 10, 'none', 'idempotent')
    case.assertEqual(clients.Confluent.consume(case.server, topic, 100), records(0, 100))
    case.assertNotIn(-1, {batch.producer_id for batch in segments.batches(case.data_dir, topic)})


def shares(protocol):
    """Two members share a topic; who comes later goes on where they stopped."""
    def in_a_group(case, topic):
        clients.create_topic(case.server, topic, 4)

        def more(first):
            for partition in range(4):
                clients.Confluent.produce(case.server, topic, records(first + 10 * partition, 10), partition=partition)
        more(0)
        case.peer.ask('subscribe', topic, topic, 2, protocol)
        case.same(case.peer.ask('read', 40), words(0, 40))

        def shared():
            owners = [part['member'] for part in case.partitions(topic)]
            return len(owners) == 4 and None not in owners and len(set(owners)) == 2
        case.until('each member reads some partitions', shared)
        case.assertEqual([group['type'] for group in case.groups('list') if group['group'] == topic], [protocol])
        more(40)
        case.same(case.peer.ask('read', 80), words(0, 80))
        case.peer.ask('leave')
        case.assertEqual(sum(part['committed'] for part in case.partitions(topic)), 80, 'everything is committed')
        more(80)
        case.peer.ask('subscribe', topic, topic, 1, protocol)
        case.same(case.peer.ask('read', 40), words(80, 40))
        case.peer.ask('leave')
    return in_a_group


def transacts(case, topic):
    clients.create_topic(case.server, topic)
    case.peer.ask('transact', topic, topic, 10)
    case.assertEqual(read_values(case.server, topic, 0, 10), [b'%d' % number for number in range(0, 10, 2)])


def copies(case, topic):
    """Exactly once: another copier goes on where the last one stopped."""
    target = f'{topic}-target'
    clients.create_topic(case.server, topic)
    clients.create_topic(case.server, target)
    clients.Confluent.produce(case.server, topic, records(0, 30))
    case.peer.ask('copy', topic, target, topic, 10)
    case.peer.ask('copy', topic, target, topic, 20)
    case.assertEqual(read_values(case.server, target, 0, 30), [b'%d' % number for number in range(30)])
    case.assertEqual([part['committed'] for part in case.partitions(topic)], [30])


def administers(case, topic):
    case.peer.ask('create', topic)
    case.until('the topic is described', lambda: case.peer.ask('describe', topic) == ['2', '1000000'])
    case.peer.ask('alter', topic)
    case.until('the altered topic is described', lambda: case.peer.ask('describe', topic) == ['4', '2000000'])
    case.peer.ask('drop', topic)
    case.until('the topic is gone', lambda: topic not in clients.admin(case.server).list_topics(timeout=30).topics)


def subscribes_by_regex(protocol):
    def to_matching_topics(case, name):
        for number, suffix in enumerate(['a', 'b', 'other']):
            clients.create_topic(case.server, f'{name}-{suffix}')
            clients.Confluent.produce(case.server, f'{name}-{suffix}', records(10 * number, 10))
        case.peer.ask('subscribe', f'^{name}-[ab]$', name, 1, protocol)
        case.same(case.peer.ask('read', 20), words(0, 20))
        case.peer.ask('leave')
    return to_matching_topics


def prepare_admin_steps(server, name):
    """A topic on brokers 1, 2 and 3, a transactional id that committed ten records to it, and a group at offset 5, all with this name."""
    admin = clients.admin(server)
    admin.create_topics([confluent_kafka.admin.NewTopic(name, 1, replica_assignment=[[1, 2, 3]])])[name].result(PATIENCE)
    settings = {'bootstrap.servers': server.bootstrap, 'log_level': 0}
    producer = confluent_kafka.Producer({**settings, 'transactional.id': name})
    consumer = confluent_kafka.Consumer({**settings, 'group.id': name})
    producer.init_transactions(PATIENCE)
    producer.begin_transaction()
    for _ in range(10):
        producer.produce(name, b'record')
    producer.commit_transaction(PATIENCE)
    consumer.commit(offsets=[confluent_kafka.TopicPartition(name, 0, 5)], asynchronous=False)
    consumer.close()


def calls_the_whole_admin_api(case, name):
    """A method that a new release adds fails this until it has a step."""
    steps = case.peer.ask('admin_steps', name)
    problems = [f'{method} has no step' for method in set(case.peer.ask('admin_methods')) - set(steps) - LOCAL_METHODS]
    prepare_admin_steps(case.server, name)
    for index, method in enumerate(steps):
        # The broker that answers a read may not have seen the last change yet.
        deadline = time.monotonic() + (10 if re.match('(?i)describe|list|fetch|metadata', method) else 0)
        while True:
            expected, *result = case.peer.ask('admin_step', name, index)
            text = ' '.join(result)
            if re.search(expected, text) and text.startswith('error:') == expected.startswith('error:'):
                break
            if time.monotonic() >= deadline:
                problems.append(f'{method}: expected {expected} in {text[:400]}')
                break
    case.assertFalse(problems, '\n' + '\n'.join(problems))


def survives(case, topic):
    """The broker that it writes to is killed, then the one that coordinates its group."""
    survivor.create(case.server, topic, 1, 3)
    case.peer.ask('subscribe', topic, topic, 1, 'classic')
    for first in itertools.count(0, 20):
        case.peer.ask('produce', topic, first, 20, 'none', 'plain')
        case.same(case.peer.ask('read', first + 20), words(0, first + 20))
        if first == 40:
            break
        leader = clients.admin(case.server).list_topics(topic, timeout=30).topics[topic].partitions[0].leader
        broker = str(leader if first == 0 else survivor.coordinator(case.server, topic))
        survivor.do(case, case.data_dir, 'broker', 'kill', broker)
        survivor.do(case, case.data_dir, 'broker', 'start', broker)
        survivor.await_whole(case, case.data_dir)
    case.peer.ask('leave')


CAPABILITIES = {
    'produce': produces, 'consume': consumes, **{codec: codes(codec) for codec in clients.CODECS[1:]}, 'idempotence': is_idempotent,
    'transactions': transacts, 'exactly-once': copies, 'groups': shares('classic'), 'new-groups': shares('consumer'),
    'regex': subscribes_by_regex('classic'), 'new-regex': subscribes_by_regex('consumer'), 'admin': administers, 'admin-api': calls_the_whole_admin_api,
    'failover': survives}
