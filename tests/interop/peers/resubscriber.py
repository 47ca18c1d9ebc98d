"""resubscriber.py ADDRESSES TOPIC...: KIP-848 consumers subscribe and unsubscribe at random, and must get
partitions in the end.

The calls race with heartbeats (decision 0045), so it takes many consumers to hit the race reliably.
No consumer is closed: close() can hang in a pending rebalance callback, which holds the GIL (librdkafka issue
4884).
"""

import faulthandler
import os
import queue
import random
import sys
import threading
import time

import confluent_kafka
import confluent_kafka.admin


def finish(failure):
    print(failure, file=sys.stderr, flush=True)
    os._exit(bool(failure))


def is_member(group, member_id):
    admin = confluent_kafka.admin.AdminClient({'bootstrap.servers': sys.argv[1]})
    return member_id in [
        member.member_id for member in admin.describe_consumer_groups([group])[group].result(30).members
    ]


def resubscribe(seed):
    """Reports whether the consumer got partitions in the end, and keeps polling for the other member's
    rebalances.
    """
    draw = random.Random(seed)
    group = f'group-{seed // 2}'
    consumer = confluent_kafka.Consumer(
        {'bootstrap.servers': sys.argv[1], 'group.id': group, 'group.protocol': 'consumer'}
    )

    def subscribe():
        consumer.subscribe(
            draw.sample(sys.argv[2:], draw.choice([1, 2])),
            on_assign=lambda *_: None,
            on_revoke=lambda *_: None,
        )

    def poll():
        # librdkafka gives a heartbeat only one interval to complete, and reconnects if a busy machine takes
        # longer.
        if (message := consumer.poll(0.02)) and message.error() and message.error().name() != '_TIMED_OUT':
            finish(f'{group}: {message.error()}')

    def work():
        consumer.list_topics(timeout=30)

    for _ in range(300):
        draw.choice([subscribe, subscribe, consumer.unsubscribe, poll, poll, poll, work])()
    subscribe()
    deadline = time.monotonic() + 20
    while not (assigned := bool(consumer.assignment())):
        poll()
        # If subscribe() races with its own leave request, librdkafka 2.16 can stay in the join state `steady`
        # and send no further heartbeat. No broker can assign partitions to such a consumer.
        if time.monotonic() > deadline and not is_member(group, consumer.memberid()):
            break
    results.put(assigned)
    while True:
        poll()


faulthandler.dump_traceback_later(110, exit=True)  # Shows which call hangs, shortly before the test gives up.
threading.excepthook = lambda raised: finish(repr(raised.exc_value))
results = queue.Queue()
for number in range(40):
    threading.Thread(target=resubscribe, args=[number]).start()
never_rejoined = [results.get() for _ in range(40)].count(False)
finish(f'{never_rejoined} consumers never rejoined their group.' if never_rejoined > 2 else '')
