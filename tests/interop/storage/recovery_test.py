"""Checks when data is synced, by what survives a power loss."""

import concurrent.futures
import itertools
import pathlib
import unittest

import confluent_kafka

from harness.raw_client import ctl_output
from harness.server import Folder, Server
from harness.waiting import attempts, until

TOPICS = 'ordinary', 'prompt'
MIN_LEAD = 3  # Records. Two logs that are synced together can differ by one.


def lose_power_while_writing(server, attempt):
    """Writes each record to the topics in turn until the power is lost, however long that takes."""
    producer = confluent_kafka.Producer(
        {'bootstrap.servers': server.bootstrap, 'linger.ms': 0, 'log_level': 0}
    )
    for topic in TOPICS:
        producer.list_topics(topic, 30)

    def write(number):
        for topic in TOPICS:
            producer.produce(topic, f'{attempt}:{number}')
            producer.flush(1)
        producer.poll(0.1)

    numbers = itertools.count()
    for _ in range(MIN_LEAD):
        write(next(numbers))

    with concurrent.futures.ThreadPoolExecutor() as pool:
        loss = pool.submit(server.ctl, 'fault', 'power-loss', '--yes')
        while not loss.done():
            write(next(numbers))
        loss.result()

    producer.purge()


class Recovery(unittest.TestCase):
    def test_a_later_power_loss_keeps_records_from_before_a_kill(self):
        with Folder() as data, Server('--preset', 'single', '--data-dir', data):
            ctl_output(data, 'topic', 'create', 'orders:1')
            ctl_output(data, 'produce', 'orders', stdin='one\ntwo\n')

            ctl_output(data, 'fault', 'broker', 'kill', '1')
            ctl_output(data, 'fault', 'heal')
            synced = pathlib.Path(data, 'broker-1/recovery-point-offset-checkpoint')
            until(lambda: synced.exists() and 'orders 0 2' in synced.read_text(), 'a sync')

            ctl_output(data, 'fault', 'power-loss', '--yes')
            ctl_output(data, 'fault', 'heal')
            self.assertEqual(ctl_output(data, 'consume', 'orders').split(), ['one', 'two'])

    def test_a_short_flush_ms_syncs_a_log_before_one_that_was_written_earlier(self):
        with Server('--preset', 'single') as server:
            server.ctl('topic', 'create', 'ordinary:1')
            server.ctl('topic', 'create', 'prompt:1', '-c', 'flush.ms=0')

            for attempt, _ in enumerate(attempts('later records survive without earlier ones', 120)):
                lose_power_while_writing(server, attempt)
                server.ctl('fault', 'heal')

                kept = {
                    topic: {
                        line
                        for line in server.ctl('consume', topic).split()
                        if line.startswith(f'{attempt}:')
                    }
                    for topic in TOPICS
                }
                if len(kept['prompt']) >= len(kept['ordinary']) + MIN_LEAD:
                    break


if __name__ == '__main__':
    unittest.main(warnings='ignore')
