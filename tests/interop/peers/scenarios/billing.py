"""A correct at-least-once application that writes an invoice for each order. Each argument gives it one
trait.
"""

import contextlib
import itertools
import json
import os
import signal
import sys
import threading

from confluent_kafka import Consumer, KafkaException, Producer

TRAITS = set(sys.argv[1:])
stopping, turns = threading.Event(), itertools.count()
rows_to_forget = 15 if 'forgetful' in TRAITS and os.path.exists('rows') else 0


def connection():
    if 'iam' not in TRAITS:
        return {'bootstrap.servers': os.environ['KAFKA_BOOTSTRAP_SERVERS']}

    from aws_msk_iam_sasl_signer.MSKAuthTokenProvider import generate_auth_token

    stored = [generate_auth_token(os.environ['AWS_REGION'])]
    timer = threading.Timer(600, lambda: stored.append(generate_auth_token(os.environ['AWS_REGION'])))
    timer.daemon = True
    timer.start()

    def provide_token(_):
        token, expiry_ms = (
            stored[-1] if 'token-timer' in TRAITS else generate_auth_token(os.environ['AWS_REGION'])
        )
        return stored[0][0] if 'one-token' in TRAITS else token, expiry_ms / 1000

    return {
        'bootstrap.servers': os.environ['KAFKA_BOOTSTRAP_SERVERS_IAM'],
        'security.protocol': 'SASL_SSL',
        'sasl.mechanism': 'OAUTHBEARER',
        'ssl.ca.location': os.environ['RIPARIUM_CA'],
        'oauth_cb': provide_token,
    }


def exit_on_error(error, _record=None):
    if error:
        print(error, flush=True)
        os._exit(1)


def stop(*_):
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    stopping.set()


def read_order(record):
    if record.value() is None and 'needs-value' not in TRAITS:
        return None
    try:
        return json.loads(record.value())
    except ValueError:
        return None


def store(order):
    if next(turns) >= rows_to_forget:
        with open('rows', 'a') as rows:
            print(order['order_id'], file=rows)


def seek_to_own_offsets(consumer, partitions):
    """Each partition's offset is the size of a file, which changes atomically."""
    for partition in partitions:
        with open(f'offset{partition.partition}', 'a') as file:
            partition.offset = file.tell()
    consumer.assign(partitions)


def invoice(order, key):
    for position in range(len(order['items']) if 'per-item' in TRAITS else 1):
        partition = next(turns) % 6 if 'round-robin' in TRAITS else -1
        value = json.dumps({'order_id': order['order_id'], 'position': position})
        producer.produce(
            'invoices',
            value,
            key,
            partition=partition,
            on_delivery=None if 'unchecked' in TRAITS else exit_on_error,
        )


def finish_writes():
    if 'no-rewind' in TRAITS:
        try:
            producer.commit_transaction()
        except KafkaException:
            producer.abort_transaction()
        producer.begin_transaction()
    elif 'unchecked' not in TRAITS:
        producer.flush()


if 'no-rewind' in TRAITS:
    producer = Producer({**connection(), 'transactional.id': 'billing'})
    producer.init_transactions()
    producer.begin_transaction()
else:
    producer = Producer(
        {
            **connection(),
            'enable.idempotence': True,
            'message.timeout.ms': 30_000 if 'unchecked' in TRAITS else 300_000,
        }
    )

consumer = Consumer(
    {
        **connection(),
        'group.id': 'billing',
        'enable.auto.offset.store': False,
        'enable.auto.commit': 'no-commits' not in TRAITS,
        'auto.commit.interval.ms': 85_000 if 'rare-commits' in TRAITS else 5_000,
        'auto.offset.reset': 'latest' if 'latest' in TRAITS else 'earliest',
    }
)
consumer.subscribe(['orders'], **({'on_assign': seek_to_own_offsets} if 'offset-first' in TRAITS else {}))
if 'rare-commits' not in TRAITS:  # A graceful stop would commit.
    signal.signal(signal.SIGTERM, stop)

while not stopping.is_set():
    producer.poll(0)
    records = [record for record in consumer.consume(500, 0.2) if not record.error()]
    for record in records:
        if 'offset-first' in TRAITS:
            os.truncate(f'offset{record.partition()}', record.offset() + 1)
            stopping.wait(0.005)  # The latency of a database. A backlog takes longer than one poll.

        order = read_order(record)
        if order and 'database' in TRAITS:
            store(order)
        elif order:
            with contextlib.suppress(KafkaException if 'unchecked' in TRAITS else ()):
                invoice(order, record.key())
        elif 'dead-letters' in TRAITS:
            producer.produce(
                'dead', record.value(), on_delivery=None if 'unchecked' in TRAITS else exit_on_error
            )

    finish_writes()
    for record in records:
        with contextlib.suppress(KafkaException):  # The partition was revoked, and will be read again.
            consumer.store_offsets(record)
consumer.close()

if 'slow-exit' in TRAITS:
    threading.Timer(4, lambda: open('exited', 'w').close()).start()
