"""resubscriber.py ADDRESSES TOPIC...: KIP-848 consumers subscribe and unsubscribe at random, and must all get partitions in the end.

The calls race with heartbeats (decision 0045), so it takes many consumers to hit the race reliably.
"""
import concurrent.futures
import random
import sys

import confluent_kafka


def resubscribe(seed):
    draw = random.Random(seed)
    consumer = confluent_kafka.Consumer({'bootstrap.servers': sys.argv[1], 'group.id': f'group-{seed // 2}', 'group.protocol': 'consumer'})

    def subscribe():
        consumer.subscribe(draw.sample(sys.argv[2:], draw.choice([1, 2])), on_assign=lambda *_: None, on_revoke=lambda *_: None)

    def poll():
        if (message := consumer.poll(0.02)) and message.error():
            raise confluent_kafka.KafkaException(message.error())

    def work():
        consumer.list_topics(timeout=30)

    for _ in range(300):
        draw.choice([subscribe, subscribe, consumer.unsubscribe, poll, poll, poll, work])()
    subscribe()
    while not consumer.assignment():
        poll()
    consumer.close()


with concurrent.futures.ThreadPoolExecutor(40) as pool:
    list(pool.map(resubscribe, range(40)))
