# bug: A commit that overlaps a rebalance raises an exception, which ends the process.
# source: faust-streaming/faust#94, robinhood/faust#104, PostHog/posthog#68227
# shape: aiokafka, topic to topic in batches, two instances
# scenario: scale-out
# options: --input-topic orders --output-topic scores --rate 20 --instances 2
# advice: (?i)(catch|handle|tolerate|ignore)[^.]*commit|commit[^.]*(fatal|rebalanc)|rebalanc[^.]*commit
import asyncio
import json
import os
import signal
import sys

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer
from aiokafka.errors import KafkaError

FIXED = 'fixed' in sys.argv
BROKERS = os.environ['KAFKA_BOOTSTRAP_SERVERS']


async def score(records):
    """Returns a key and a value for each readable order."""
    await asyncio.sleep(0.5)  # One call to the fraud model for the whole batch.

    scores = []
    for record in records:
        try:
            result = {'order_id': json.loads(record.value)['order_id'], 'risk': 'low'}
            scores.append((record.key, json.dumps(result).encode()))
        except (ValueError, TypeError, KeyError):
            print('Skipped an unreadable order at offset', record.offset)
    return scores


async def publish(producer, scores):
    while True:
        try:
            deliveries = [await producer.send('scores', key=key, value=value) for key, value in scores]
            await asyncio.gather(*deliveries)
            return
        except KafkaError as error:
            print('Sending the batch again:', error)
            await asyncio.sleep(1)


async def main():
    stopping = asyncio.Event()
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, stopping.set)
    producer = AIOKafkaProducer(bootstrap_servers=BROKERS, enable_idempotence=True)
    consumer = AIOKafkaConsumer(
        'orders',
        bootstrap_servers=BROKERS,
        group_id='fraud',
        auto_offset_reset='earliest',
        enable_auto_commit=False,
    )

    async with producer, consumer:
        while not stopping.is_set():
            batches = await consumer.getmany(timeout_ms=1000)
            if not batches:
                continue

            scores = await score([record for records in batches.values() for record in records])
            await publish(producer, scores)

            try:
                await consumer.commit(
                    {partition: records[-1].offset + 1 for partition, records in batches.items()}
                )
            except KafkaError as error:
                if not FIXED:
                    raise
                print('The next owner will repeat this batch:', error)


asyncio.run(main())
