#!/usr/bin/env python3
"""kcat and Python's clients behind the words of ../contract.py: pythons.py NAME ADDRESSES.

The names that end in -current need the environment of registries.python_environment(); the others use Debian's packages.
"""
import contextlib
import functools
import itertools
import json
import subprocess
import sys
import threading
import types

import clients
import confluent_kafka
import kafka
import kafka.admin
import python_admins
from confluent_kafka.admin import ConfigResource, NewPartitions, NewTopic
from peer import PATIENCE, Missing


def word(key, value, headers):
    return f'{key.decode()}={value.decode()}/{dict(headers)["by"].decode()}'


class Client:
    """What the three share: members read on threads of their own."""
    writer = None

    def __init__(self, bootstrap):
        self.server = types.SimpleNamespace(bootstrap=bootstrap)
        self.news = threading.Condition()
        self.seen, self.members, self.leaving = {}, [], threading.Event()

    def tell(self, told):
        with self.news:
            self.seen[told] = None
            self.news.notify_all()

    def produce(self, topic, first, count, codec, kind):
        records = [(b'k%d' % number, b'%d' % number, [('by', b'contract')])
                   for number in range(int(first), int(first) + int(count))]
        self.writer.produce(self.server, topic, records, codec, **self.idempotence(kind == 'idempotent'))

    def idempotence(self, wanted):
        return {'enable_idempotence': wanted}

    def subscribe(self, topic, group, members, protocol):
        self.seen, self.leaving = {}, threading.Event()
        self.members = [threading.Thread(target=self.member, args=(topic, group, protocol), daemon=True) for _ in range(int(members))]
        for member in self.members:
            member.start()

    def read(self, count):
        with self.news:
            self.news.wait_for(lambda: len(self.seen) >= int(count), PATIENCE)
            return list(self.seen)

    def leave(self):
        self.leaving.set()
        for member in self.members:
            member.join(PATIENCE)


class Librdkafka(Client):
    writer = clients.Confluent

    def member(self, topic, group, protocol):
        newer = {'group.protocol': 'consumer'} if protocol == 'consumer' else {'session.timeout.ms': 6000}
        consumer = confluent_kafka.Consumer({'bootstrap.servers': self.server.bootstrap, 'group.id': group, 'auto.offset.reset': 'earliest',
                                             'enable.auto.offset.store': False, 'log_level': 0, **newer})
        consumer.subscribe([topic])
        while not self.leaving.is_set():
            message = consumer.poll(0.1)
            if message and not message.error():
                consumer.store_offsets(message)
                self.tell(word(message.key(), message.value(), message.headers()))
        consumer.close()

    def subscribe(self, topic, group, members, protocol):
        if protocol == 'consumer' and confluent_kafka.libversion()[1] < 0x02040000:
            raise Missing
        super().subscribe(topic, group, members, protocol)

    def transact(self, topic, name, rounds):
        producer = confluent_kafka.Producer({'bootstrap.servers': self.server.bootstrap, 'transactional.id': name, 'log_level': 0})
        producer.init_transactions(PATIENCE)
        for number in range(int(rounds)):
            producer.begin_transaction()
            producer.produce(topic, b'%d' % number)
            producer.flush(PATIENCE)
            (producer.abort_transaction if number % 2 else producer.commit_transaction)(PATIENCE)

    def copy(self, source, target, group, count):
        producer = confluent_kafka.Producer({'bootstrap.servers': self.server.bootstrap, 'transactional.id': group, 'log_level': 0})
        producer.init_transactions(PATIENCE)
        consumer = confluent_kafka.Consumer({'bootstrap.servers': self.server.bootstrap, 'group.id': group, 'auto.offset.reset': 'earliest',
                                             'enable.auto.commit': False, 'isolation.level': 'read_committed', 'log_level': 0})
        consumer.subscribe([source])
        for _ in range(int(count)):
            message = consumer.poll(PATIENCE)
            producer.begin_transaction()
            producer.produce(target, message.value())
            producer.send_offsets_to_transaction(
                [confluent_kafka.TopicPartition(source, message.partition(), message.offset() + 1)], consumer.consumer_group_metadata(), PATIENCE)
            producer.commit_transaction(PATIENCE)
        consumer.close()

    @property
    def admin(self):
        self.kept = clients.admin(self.server)  # gone too early, it takes the answer with it
        return self.kept

    def create(self, topic):
        self.admin.create_topics([NewTopic(topic, 2, 1, config={'retention.ms': '1000000'})])[topic].result(PATIENCE)

    def alter(self, topic):
        self.admin.create_partitions([NewPartitions(topic, 4)])[topic].result(PATIENCE)
        resource = ConfigResource('topic', topic, set_config={'retention.ms': '2000000'})
        self.admin.alter_configs([resource])[resource].result(PATIENCE)

    def describe(self, topic):
        resource = ConfigResource('topic', topic)
        settings = self.admin.describe_configs([resource])[resource].result(PATIENCE)
        return [len(self.admin.list_topics(topic, PATIENCE).topics[topic].partitions), settings['retention.ms'].value]

    def drop(self, topic):
        self.admin.delete_topics([topic])[topic].result(PATIENCE)


class KafkaPython(Client):
    writer = clients.KafkaPython

    def idempotence(self, wanted):
        if wanted:
            raise Missing
        return {'retries': 10}

    def member(self, topic, group, _):
        consumer = kafka.KafkaConsumer(bootstrap_servers=self.server.bootstrap, group_id=group, auto_offset_reset='earliest',
                                       session_timeout_ms=6000, heartbeat_interval_ms=500)
        consumer.subscribe(**{'pattern': topic} if topic.startswith('^') else {'topics': [topic]})
        while not self.leaving.is_set():
            for messages in consumer.poll(100).values():
                for message in messages:
                    self.tell(word(message.key, message.value, message.headers))
        consumer.close()

    def subscribe(self, topic, group, members, protocol):
        if protocol == 'consumer':
            raise Missing
        super().subscribe(topic, group, members, protocol)

    def create(self, topic):
        self.admin = kafka.KafkaAdminClient(bootstrap_servers=self.server.bootstrap)
        self.admin.create_topics([kafka.admin.NewTopic(topic, 2, 1, topic_configs={'retention.ms': '1000000'})])

    def alter(self, topic):
        self.admin.create_partitions({topic: kafka.admin.NewPartitions(4)})
        self.admin.alter_configs([kafka.admin.ConfigResource(kafka.admin.ConfigResourceType.TOPIC, topic, {'retention.ms': '2000000'})])

    def describe(self, topic):
        described = self.admin.describe_configs([kafka.admin.ConfigResource(kafka.admin.ConfigResourceType.TOPIC, topic)])
        settings = {entry[0]: entry[1] for entry in described[0].resources[0][4]}
        return [len(self.admin.describe_topics([topic])[0]['partitions']), settings['retention.ms']]

    def drop(self, topic):
        self.admin.delete_topics([topic])


class AdminSteps:
    """The admin verbs, for a client with `steps` from python_admins.py and an `admin`."""

    def admin_methods(self):
        return [name for name in dir(type(self.admin)) if not name.startswith('_') and callable(getattr(self.admin, name))]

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
                producer.send(topic, b'%d' % number).get(PATIENCE)
                (producer.abort_transaction if number % 2 else producer.commit_transaction)()

    def copy(self, source, target, group, count):
        consumer = kafka.KafkaConsumer(source, bootstrap_servers=self.server.bootstrap, group_id=group, auto_offset_reset='earliest',
                                       enable_auto_commit=False, isolation_level='read_committed')
        with self.transactional(group) as producer, contextlib.closing(consumer):
            for message in itertools.islice(consumer, int(count)):
                producer.begin_transaction()
                producer.send(target, message.value)
                offsets = {kafka.TopicPartition(source, message.partition): kafka.OffsetAndMetadata(message.offset + 1, '', -1)}
                producer.send_offsets_to_transaction(offsets, consumer.group_metadata())
                producer.commit_transaction()

    def describe(self, topic):
        described = self.admin.describe_configs([kafka.admin.ConfigResource(kafka.admin.ConfigResourceType.TOPIC, topic)])
        return [len(self.admin.describe_topics([topic])[0]['partitions']), described['topic'][topic].get('retention.ms', {}).get('value')]


class Kcat(Client):
    writer = clients.Kcat

    def member(self, topic, group, _):
        reader = subprocess.Popen(['kcat', '-b', self.server.bootstrap, '-q', '-u', '-J', '-X', 'auto.offset.reset=earliest',
                                   '-X', 'session.timeout.ms=6000', '-G', group, topic], stdout=subprocess.PIPE)
        threading.Thread(target=lambda: (self.leaving.wait(), reader.terminate()), daemon=True).start()
        for line in reader.stdout:
            got = json.loads(line)
            self.tell(f'{got["key"]}={got["payload"]}/{got["headers"][1]}')
        reader.wait()
        reader.stdout.close()

    def subscribe(self, topic, group, members, protocol):
        if protocol == 'consumer':
            raise Missing
        super().subscribe(topic, group, members, protocol)


def main():
    client = {'kcat': Kcat, 'librdkafka': Librdkafka, 'kafka-python': KafkaPython, 'librdkafka-current': CurrentLibrdkafka,
              'kafka-python-current': CurrentKafkaPython}[sys.argv[1]](sys.argv[2])
    for line in sys.stdin:
        verb, *arguments = line.split()
        try:
            if not hasattr(client, verb):
                raise Missing
            print('ok', *(getattr(client, verb)(*arguments) or []), flush=True)
        except Missing:
            print('missing', flush=True)
        except Exception as error:  # pylint: disable=broad-except
            print('failed', repr(error).replace('\n', ' '), flush=True)


main()
