"""A transactional producer and a reader of its records, with librdkafka."""

import time

import confluent_kafka

TIMEOUT = 60


def producer(server, name, **settings):
    client = confluent_kafka.Producer(
        {
            'bootstrap.servers': server.bootstrap,
            'transactional.id': name,
            'log_level': 0,
            'linger.ms': 1,
            'socket.timeout.ms': 10000,
            'reconnect.backoff.ms': 20,
            'reconnect.backoff.max.ms': 500,
            **settings,
        }
    )
    client.init_transactions(TIMEOUT)
    return client


def read(server, topic, partition, count, committed=True):
    """Returns `count` values from the start of a partition, or fewer if the partition ends first."""
    consumer = confluent_kafka.Consumer(
        {
            'bootstrap.servers': server.bootstrap,
            'group.id': 'auditor',
            'enable.auto.commit': False,
            'log_level': 0,
            'enable.partition.eof': True,
            'isolation.level': 'read_committed' if committed else 'read_uncommitted',
        }
    )
    consumer.assign([confluent_kafka.TopicPartition(topic, partition, 0)])

    values, deadline = [], time.monotonic() + TIMEOUT
    while len(values) <= count and time.monotonic() < deadline:
        message = consumer.poll(1)
        if message is None:
            continue
        if message.error():
            if message.error().code() == confluent_kafka.KafkaError._PARTITION_EOF:
                break
            continue
        values.append(message.value())

    consumer.close()
    return values
