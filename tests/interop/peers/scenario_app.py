"""Copies orders to invoices. The argument names one misbehaviour, which begins when the file `misbehave`
exists.
"""

import json
import os
import pathlib
import signal
import subprocess
import sys

from confluent_kafka import Consumer, Producer, TopicPartition

mode = sys.argv[1]
cluster = {'bootstrap.servers': os.environ['KAFKA_BOOTSTRAP_SERVERS']}
producer = Producer({**cluster, 'acks': 1 if mode == 'acks' else 'all'})
consumer = Consumer(
    {
        **cluster,
        'group.id': mode,
        'auto.offset.reset': 'earliest',
        'session.timeout.ms': 6000,
        'auto.commit.interval.ms': 5000 if mode == 'slow' else 200,
        'enable.auto.offset.store': False,
    }
)
if mode == 'assign':
    consumer.assign([TopicPartition('orders', partition) for partition in range(6)])
else:
    consumer.subscribe(['orders'])
if mode == 'hang':
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
    pathlib.Path('pids').write_text(
        f'{os.getpid()} {subprocess.Popen(["sleep", "600"], start_new_session=True).pid}'
    )

while True:
    records = [record for record in consumer.consume(500, 0.3) if not record.error()]
    now = mode if os.path.exists('misbehave') else ''
    while now == 'flood':
        os.write(1, b'<b>\x1b\xff' * 200_000)
    if mode == 'slow':
        producer.poll(0.05)
    if now in ('hang', 'assign'):
        signal.pause()
    if now == 'rejoin':
        consumer.unsubscribe()
        consumer.subscribe(['orders'])
        continue
    for record in reversed(records) if now == 'reorder' else records:
        order = json.loads(record.value())
        for _ in range({'drop': 0, 'repeat': 2}.get(now, 1) if order['total'] < 50 else 1):
            producer.produce(
                'invoices', record.value(), record.key(), on_delivery=lambda error, _: error and os._exit(1)
            )
    producer.flush()
    for record in records:
        consumer.store_offsets(record)
