#!/usr/bin/env python3
"""Writes an invoice for each order, and loses some of them when a broker fails.

    pip install confluent-kafka
    ripariumctl scenario run broker-failure --input-topic orders --output-topic invoices \\
        -- python3 acks_one.py

Add --fixed at the end, and the scenario passes.
"""

import contextlib
import json
import os
import signal
import sys

from confluent_kafka import Consumer, KafkaException, Producer

FIXED = '--fixed' in sys.argv
CLUSTER = {'bootstrap.servers': os.environ['KAFKA_BOOTSTRAP_SERVERS'], 'client.id': 'billing'}


def invoice_for(value):
    order = json.loads(value)
    return json.dumps({'order_id': order['order_id'], 'status': 'invoiced'})


def require_delivery(error, _record):
    if error:
        sys.exit(f'An invoice was not written: {error}')


# The bug: with acks=1, the leader acknowledges an invoice before any other broker has a copy.
durability = {'acks': 'all', 'enable.idempotence': True} if FIXED else {'acks': 1}
producer = Producer({**CLUSTER, **durability})
consumer = Consumer(
    {**CLUSTER, 'group.id': 'billing', 'auto.offset.reset': 'earliest', 'enable.auto.offset.store': False}
)
consumer.subscribe(['orders'])
signal.signal(signal.SIGTERM, lambda *_: sys.exit())

try:
    while True:
        records = [record for record in consumer.consume(500, timeout=0.2) if not record.error()]
        for record in records:
            producer.produce(
                'invoices', invoice_for(record.value()), record.key(), on_delivery=require_delivery
            )
        producer.flush()
        # The consumer commits only stored offsets, so it never gets ahead of the producer.
        for record in records:
            with contextlib.suppress(KafkaException):  # The partition was revoked, and will be read again.
                consumer.store_offsets(record)
finally:
    consumer.close()
