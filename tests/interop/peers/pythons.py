#!/usr/bin/env python3
"""A peer for ../harness/contract.py that uses kcat or a Python client. Usage: pythons.py NAME ADDRESSES.

Names that end in -current need the environment from registries.python_environment(). The others use Debian's
packages.
"""

import contextlib
import functools
import itertools
import json
import subprocess
import sys
import threading
import types

from harness import clients
import confluent_kafka
import kafka
import kafka.admin
import python_admins
from confluent_kafka.admin import ConfigResource, NewPartitions, NewTopic
from harness.peer import TIMEOUT, Unsupported


def format_record(key, value, headers):
    return f'{key.decode()}={value.decode()}/{dict(headers)["by"].decode()}'


class Client:
    """The base class of the clients. Each group member consumes on its own thread."""

    writer = None

    def __init__(self, bootstrap):
        self.server = types.SimpleNamespace(bootstrap=bootstrap)
        self.changed = threading.Condition()
        self.seen, self.members, self.leaving = {}, [], threading.Event()

    def add_record(self, record):
        with self.changed:
            self.seen[record] = None
            self.changed.notify_all()

    def produce(self, topic, first, count, codec, kind):
        records = [
            (b'k%d' % number, b'%d' % number, [('by', b'contract' * 16)])
            for number in range(int(first), int(first) + int(count))
        ]
        self.writer.produce(self.server, topic, records, codec, **self.idempotence(kind == 'idempotent'))

    def idempotence(self, enabled):
        return {'enable_idempotence': enabled}

    def subscribe(self, topic, group, members, protocol):
        self.seen, self.leaving = {}, threading.Event()
        self.members = [
            threading.Thread(target=self.member, args=(topic, group, protocol), daemon=True)
            for _ in range(int(members))
        ]
        for member in self.members:
            member.start()

    def read(self, count):
        with self.changed:
            self.changed.wait_for(lambda: len(self.seen) >= int(count), TIMEOUT)
            return list(self.seen)

    def leave(self):
        self.leaving.set()
        for member in self.members:
            member.join(TIMEOUT)


class Librdkafka(Client):
    writer = clients.Confluent

    def member(self, topic, group, protocol):
        newer = {'group.protocol': 'consumer'} if protocol == 'consumer' else {'session.timeout.ms': 6000}
        consumer = confluent_kafka.Consumer(
            {
                'bootstrap.servers': self.server.bootstrap,
                'group.id': group,
                'auto.offset.reset': 'earliest',
                'enable.auto.offset.store': False,
                'log_level': 0,
                **newer,
            }
        )
        consumer.subscribe([topic])

        while not self.leaving.is_set():
            message = consumer.poll(0.1)
            if message and not message.error():
                consumer.store_offsets(message)
                self.add_record(format_record(message.key(), message.value(), message.headers()))

        consumer.close()

    def subscribe(self, topic, group, members, protocol):
        if protocol == 'consumer' and confluent_kafka.libversion()[1] < 0x02040000:
            raise Unsupported
        super().subscribe(topic, group, members, protocol)

    def transact(self, topic, name, rounds):
        producer = confluent_kafka.Producer(
            {'bootstrap.servers': self.server.bootstrap, 'transactional.id': name, 'log_level': 0}
        )
        producer.init_transactions(TIMEOUT)
        for number in range(int(rounds)):
            producer.begin_transaction()
            producer.produce(topic, b'%d' % number)
            producer.flush(TIMEOUT)
            (producer.abort_transaction if number % 2 else producer.commit_transaction)(TIMEOUT)

    def copy(self, source, target, group, count):
        producer = confluent_kafka.Producer(
            {'bootstrap.servers': self.server.bootstrap, 'transactional.id': group, 'log_level': 0}
        )
        producer.init_transactions(TIMEOUT)

        consumer = confluent_kafka.Consumer(
            {
                'bootstrap.servers': self.server.bootstrap,
                'group.id': group,
                'auto.offset.reset': 'earliest',
                'enable.auto.commit': False,
                'isolation.level': 'read_committed',
                'log_level': 0,
            }
        )
        consumer.subscribe([source])

        for _ in range(int(count)):
            message = consumer.poll(TIMEOUT)

            producer.begin_transaction()
            producer.produce(target, message.value())
            producer.send_offsets_to_transaction(
                [confluent_kafka.TopicPartition(source, message.partition(), message.offset() + 1)],
                consumer.consumer_group_metadata(),
                TIMEOUT,
            )
            producer.commit_transaction(TIMEOUT)

        consumer.close()

    @property
    def admin(self):
        self.admin_client = clients.admin(
            self.server
        )  # The client must stay referenced until the result arrives.
        return self.admin_client

    def create(self, topic):
        self.admin.create_topics([NewTopic(topic, 2, 1, config={'retention.ms': '1000000'})])[topic].result(
            TIMEOUT
        )

    def alter(self, topic):
        self.admin.create_partitions([NewPartitions(topic, 4)])[topic].result(TIMEOUT)
        resource = ConfigResource('topic', topic, set_config={'retention.ms': '2000000'})
        self.admin.alter_configs([resource])[resource].result(TIMEOUT)

    def describe(self, topic):
        resource = ConfigResource('topic', topic)
        settings = self.admin.describe_configs([resource])[resource].result(TIMEOUT)
        return [
            len(self.admin.list_topics(topic, TIMEOUT).topics[topic].partitions),
            settings['retention.ms'].value,
        ]

    def drop(self, topic):
        self.admin.delete_topics([topic])[topic].result(TIMEOUT)


class KafkaPython(Client):
    writer = clients.KafkaPython

    def idempotence(self, enabled):
        if enabled:
            raise Unsupported
        return {'retries': 10}

    def member(self, topic, group, _):
        consumer = kafka.KafkaConsumer(
            bootstrap_servers=self.server.bootstrap,
            group_id=group,
            auto_offset_reset='earliest',
            session_timeout_ms=6000,
            heartbeat_interval_ms=500,
        )
        consumer.subscribe(**{'pattern': topic} if topic.startswith('^') else {'topics': [topic]})
        while not self.leaving.is_set():
            for messages in consumer.poll(100).values():
                for message in messages:
                    self.add_record(format_record(message.key, message.value, message.headers))

        consumer.close()

    def subscribe(self, topic, group, members, protocol):
        if protocol == 'consumer':
            raise Unsupported
        super().subscribe(topic, group, members, protocol)

    def create(self, topic):
        self.admin = kafka.KafkaAdminClient(bootstrap_servers=self.server.bootstrap)
        self.admin.create_topics(
            [kafka.admin.NewTopic(topic, 2, 1, topic_configs={'retention.ms': '1000000'})]
        )

    def alter(self, topic):
        self.admin.create_partitions({topic: kafka.admin.NewPartitions(4)})
        self.admin.alter_configs(
            [
                kafka.admin.ConfigResource(
                    kafka.admin.ConfigResourceType.TOPIC, topic, {'retention.ms': '2000000'}
                )
            ]
        )

    def describe(self, topic):
        described = self.admin.describe_configs(
            [kafka.admin.ConfigResource(kafka.admin.ConfigResourceType.TOPIC, topic)]
        )
        settings = {entry[0]: entry[1] for entry in described[0].resources[0][4]}
        return [len(self.admin.describe_topics([topic])[0]['partitions']), settings['retention.ms']]

    def drop(self, topic):
        self.admin.delete_topics([topic])


class AdminSteps:
    """The admin commands, for a client with `steps` from python_admins.py and an `admin`."""

    def admin_methods(self):
        return [
            name
            for name in dir(type(self.admin))
            if not name.startswith('_') and callable(getattr(self.admin, name))
        ]

    def admin_steps(self, name):
        return [method for method, *_ in self.steps(name)]

    def admin_step(self, name, index):
        method, expected, *arguments = self.steps(name)[int(index)]
        try:
            return [expected, *str(python_admins.rendered(getattr(self.admin, method)(*arguments))).split()]
        except Exception as error:  # pylint: disable=broad-except
            return [expected, 'error:', *repr(error).split()]


class CurrentLibrdkafka(AdminSteps, Librdkafka):
    steps = staticmethod(python_admins.confluent_steps)


class CurrentKafkaPython(AdminSteps, KafkaPython):
    steps = staticmethod(python_admins.kafka_python_steps)
    idempotence = Client.idempotence

    @functools.cached_property
    def admin(self):
        return kafka.KafkaAdminClient(bootstrap_servers=self.server.bootstrap)

    def transactional(self, name):
        producer = kafka.KafkaProducer(bootstrap_servers=self.server.bootstrap, transactional_id=name)
        producer.init_transactions()
        return contextlib.closing(producer)

    def transact(self, topic, name, rounds):
        with self.transactional(name) as producer:
            for number in range(int(rounds)):
                producer.begin_transaction()
                producer.send(topic, b'%d' % number).get(TIMEOUT)
                (producer.abort_transaction if number % 2 else producer.commit_transaction)()

    def copy(self, source, target, group, count):
        consumer = kafka.KafkaConsumer(
            source,
            bootstrap_servers=self.server.bootstrap,
            group_id=group,
            auto_offset_reset='earliest',
            enable_auto_commit=False,
            isolation_level='read_committed',
        )
        with self.transactional(group) as producer, contextlib.closing(consumer):
            for message in itertools.islice(consumer, int(count)):
                producer.begin_transaction()
                producer.send(target, message.value)
                offsets = {
                    kafka.TopicPartition(source, message.partition): kafka.OffsetAndMetadata(
                        message.offset + 1, '', -1
                    )
                }
                producer.send_offsets_to_transaction(offsets, consumer.group_metadata())
                producer.commit_transaction()

    def describe(self, topic):
        described = self.admin.describe_configs(
            [kafka.admin.ConfigResource(kafka.admin.ConfigResourceType.TOPIC, topic)]
        )
        return [
            len(self.admin.describe_topics([topic])[0]['partitions']),
            described['topic'][topic].get('retention.ms', {}).get('value'),
        ]


class Kcat(Client):
    writer = clients.Kcat

    def member(self, topic, group, _):
        reader = subprocess.Popen(
            [
                'kcat',
                '-b',
                self.server.bootstrap,
                '-q',
                '-u',
                '-J',
                '-X',
                'auto.offset.reset=earliest',
                '-X',
                'session.timeout.ms=6000',
                '-G',
                group,
                topic,
            ],
            stdout=subprocess.PIPE,
        )
        threading.Thread(target=lambda: (self.leaving.wait(), reader.terminate()), daemon=True).start()
        for line in reader.stdout:
            got = json.loads(line)
            self.add_record(f'{got["key"]}={got["payload"]}/{got["headers"][1]}')
        reader.wait()
        reader.stdout.close()

    def subscribe(self, topic, group, members, protocol):
        if protocol == 'consumer':
            raise Unsupported
        super().subscribe(topic, group, members, protocol)


def main():
    client = {
        'kcat': Kcat,
        'librdkafka': Librdkafka,
        'kafka-python': KafkaPython,
        'librdkafka-current': CurrentLibrdkafka,
        'kafka-python-current': CurrentKafkaPython,
    }[sys.argv[1]](sys.argv[2])
    for line in sys.stdin:
        verb, *arguments = line.split()

        try:
            if not hasattr(client, verb):
                raise Unsupported
            print('ok', *(getattr(client, verb)(*arguments) or []), flush=True)
        except Unsupported:
            print('missing', flush=True)
        except Exception as error:  # pylint: disable=broad-except
            print('failed', repr(error).replace('\n', ' '), flush=True)


main()
