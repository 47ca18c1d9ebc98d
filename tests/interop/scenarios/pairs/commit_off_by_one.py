# bug: It commits the offset of the last record instead of the next one. The lag never reaches 0, and each
#   restart repeats records.
# source: confluentinc/confluent-kafka-dotnet#1380, haskell-works/hw-kafka-client#49
# shape: confluent-kafka, routes each order to one of two topics
# scenario: rolling-deployment
# options: --input-topic orders --output-topic small-orders --output-topic large-orders --rate 20
# advice: (?i)\+ ?1|plus (one|1)|offset of the next|next (offset|record's offset)
import json
import os
import signal
import sys
import threading

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

FIXED = 'fixed' in sys.argv
CLUSTER = {'bootstrap.servers': os.environ['KAFKA_BOOTSTRAP_SERVERS']}


def check_delivery(error, _record):
    """The producer has already retried for five minutes, so an error ends the process before it commits."""
    if error:
        raise KafkaException(error)


def route(producer, record):
    try:
        topic = 'large-orders' if json.loads(record.value())['total'] > 50 else 'small-orders'
    except (ValueError, TypeError, KeyError):
        print('Skipped an unreadable order at offset', record.offset())
        return

    producer.produce(topic, key=record.key(), value=record.value(), on_delivery=check_delivery)


def commit(consumer, offsets):
    """Keeps the offsets for another attempt if the commit fails."""
    try:
        results = consumer.commit(offsets=list(offsets.values()), asynchronous=False)
        if not any(result.error for result in results):
            offsets.clear()
    except KafkaException as error:
        print('The commit failed:', error)


def main():
    stopping = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())

    offsets = {}
    producer = Producer({**CLUSTER, 'enable.idempotence': True})
    consumer = Consumer(
        {**CLUSTER, 'group.id': 'router', 'auto.offset.reset': 'earliest', 'enable.auto.commit': False}
    )
    consumer.subscribe(['orders'], on_revoke=lambda *_: offsets.clear())

    while not stopping.is_set():
        for record in consumer.consume(500, timeout=0.5):
            if not record.error():
                route(producer, record)
                offset = record.offset() + 1 if FIXED else record.offset()
                offsets[record.partition()] = TopicPartition('orders', record.partition(), offset)

        producer.flush()
        if offsets:
            commit(consumer, offsets)

    consumer.close()


main()
