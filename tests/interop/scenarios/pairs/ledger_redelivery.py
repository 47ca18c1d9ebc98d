# bug: Each delivery inserts a row, so an order that is delivered again after a crash is credited twice.
# source: KanishJebaMathewM/Truxify#5807, sksmith/go-micro-example#58
# shape: kafka-python, into SQLite, exactly one row for each order
# scenario: app-crash
# options: --input-topic orders --rate 20 --list-outputs "$APP list" --delivery exactly-once
# advice: (?i)upsert|(unique|primary) (key|index|constraint)|deduplicat|(write|insert)s? idempotent|same
#   database transaction
import json
import os
import signal
import sqlite3
import sys
import threading

from kafka import KafkaConsumer
from kafka.errors import KafkaError

FIXED = 'fixed' in sys.argv


def credit(database, record):
    try:
        order = json.loads(record.value)
        row = int(order['order_id']), float(order['total'])
    except (ValueError, TypeError, KeyError):
        print('Skipped an unreadable order at offset', record.offset)
        return

    database.execute('insert or ignore into credits values (?, ?)', row)


def consume(database):
    if FIXED:
        database.execute('create unique index if not exists one_credit on credits (order_id)')

    stopping = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())
    consumer = KafkaConsumer(
        'orders',
        bootstrap_servers=os.environ['KAFKA_BOOTSTRAP_SERVERS'].split(','),
        group_id='ledger',
        auto_offset_reset='earliest',
        enable_auto_commit=False,
        isolation_level='read_committed',
    )

    while not stopping.wait(0.2):
        for records in consumer.poll(timeout_ms=1000).values():
            for record in records:
                credit(database, record)

        try:
            consumer.commit()
        except KafkaError as error:
            print('The commit failed:', error)

    consumer.close()


def main():
    # A frozen instance may hold the write lock until it wakes up. With WAL, that does not block the listing.
    database = sqlite3.connect('ledger.db', timeout=300, isolation_level=None)
    database.execute('pragma journal_mode = wal')
    database.execute('pragma synchronous = off')
    database.execute('create table if not exists credits (order_id integer, amount real)')

    if 'list' in sys.argv:
        for (order_id,) in database.execute('select order_id from credits').fetchall():
            print(order_id)
    else:
        consume(database)


main()
