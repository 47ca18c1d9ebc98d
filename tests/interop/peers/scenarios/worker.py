"""Copies orders to invoices in a thread, while the main thread waits for SIGTERM. The arguments are traits.

assign:     lists the partitions at its start, and assigns them instead of subscribing.
discover:   with `assign`, lists them again every second.
latest:     with `discover`, reads a new partition from its end.
no-commits: commits no offsets.
no-output:  appends the IDs to the file `rows`.
close:      the second instance's thread closes its consumer and ends, once the file `misbehave` exists.
abandon:    likewise, but it leaves the consumer open, so the library keeps it in its group.
"""

import json
import os
import signal
import sys
import threading
import time

from confluent_kafka import OFFSET_BEGINNING, OFFSET_END, Consumer, Producer, TopicPartition

TRAITS = set(sys.argv[1:])
cluster = {'bootstrap.servers': os.environ['KAFKA_BOOTSTRAP_SERVERS']}
producer = Producer({**cluster, 'enable.idempotence': True})
consumer = Consumer(
    {
        **cluster,
        'group.id': 'worker',
        'auto.offset.reset': 'earliest',
        'heartbeat.interval.ms': 300,
        'auto.commit.interval.ms': 200,
        'enable.auto.commit': 'no-commits' not in TRAITS,
        'enable.auto.offset.store': False,
    }
)
stop = threading.Event()


def assign_new_partitions(offset):
    listed = set(consumer.list_topics('orders').topics['orders'].partitions)
    added = listed - {it.partition for it in consumer.assignment()}
    consumer.incremental_assign([TopicPartition('orders', partition, offset) for partition in added])


def process(records):
    if 'no-output' in TRAITS:
        with open('rows', 'a') as rows:
            rows.write(''.join(f'{json.loads(it.value())["order_id"]}\n' for it in records))
    else:
        for record in records:
            producer.produce('invoices', record.value(), record.key())
        producer.flush()

    for record in records:
        consumer.store_offsets(record)


def must_end():
    is_second = os.environ.get('RIPARIUM_INSTANCE') == '2'
    return is_second and TRAITS & {'close', 'abandon'} and os.path.exists('misbehave')


def work():
    if 'assign' in TRAITS:
        assign_new_partitions(OFFSET_BEGINNING)
    else:
        consumer.subscribe(['orders'])

    listed_at = time.monotonic()
    while not stop.is_set() and not must_end():
        process([record for record in consumer.consume(500, 0.2) if not record.error()])
        if 'discover' in TRAITS and time.monotonic() > listed_at + 1:
            assign_new_partitions(OFFSET_END if 'latest' in TRAITS else OFFSET_BEGINNING)
            listed_at = time.monotonic()

    if stop.is_set() or 'close' in TRAITS:
        consumer.close()


signal.signal(signal.SIGTERM, lambda *_: stop.set())
thread = threading.Thread(target=work)
thread.start()
while not stop.wait(0.1):
    pass
thread.join()
os._exit(0)
