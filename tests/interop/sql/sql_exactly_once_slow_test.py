"""With exactly_once_v2 and two SQL servers, aggregates stay exact when a server and a broker are killed under
load.
"""

import collections
import itertools
import json
import struct
import threading
import time
import unittest

from confluent_kafka import OFFSET_BEGINNING, Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient

from harness.server import Server, run_cli
from harness.streaming_sql import TIMEOUT_SECONDS, SqlServer, eventually

PARTITIONS = 4
WINDOW_MS = 1000
# BY_SHOP repartitions its input, and BY_SECOND has a window store.
STATEMENTS = f"""
    CREATE STREAM payments (account STRING KEY, shop STRING, amount BIGINT)
      WITH (KAFKA_TOPIC = 'payments', PARTITIONS = {PARTITIONS}, REPLICAS = 3, VALUE_FORMAT = 'JSON');
    CREATE TABLE by_shop AS SELECT shop, COUNT(*) AS n, SUM(amount) AS total FROM payments GROUP BY shop;
    CREATE TABLE by_second AS SELECT account, COUNT(*) AS n, SUM(amount) AS total
      FROM payments WINDOW TUMBLING (SIZE {WINDOW_MS} MILLISECONDS) GROUP BY account;"""
TABLES = ('BY_SHOP', 'BY_SECOND')


class Payments(threading.Thread):
    """Produces up to 500 payments a second. `amounts` lists the acknowledged ones by the table and key of
    each aggregate.
    """

    def __init__(self, config):
        super().__init__()
        self.producer = Producer({**config, 'enable.idempotence': True})
        self.stopping = threading.Event()
        self.amounts = collections.defaultdict(list)
        self.sent = 0

    def run(self):
        while not self.stopping.wait(0.02):
            for number in range(self.sent, self.sent + 10):
                self.producer.produce(
                    'payments',
                    json.dumps({'shop': f's{number % 17}', 'amount': number}),
                    f'a{number % 23}',
                    on_delivery=self.delivered,
                )
            self.sent += 10
            self.producer.poll(0)
        self.producer.flush(TIMEOUT_SECONDS)

    def delivered(self, error, record):
        assert error is None, error
        payment, window = json.loads(record.value()), record.timestamp()[1] // WINDOW_MS * WINDOW_MS
        self.amounts['BY_SHOP', payment['shop'].encode()].append(payment['amount'])
        self.amounts['BY_SECOND', record.key() + struct.pack('>q', window)].append(payment['amount'])

    def stop(self):
        self.stopping.set()
        self.join()


class ExactlyOnce(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(Server('--preset', 'ha'))
        self.config = {'bootstrap.servers': self.cluster.bootstrap, 'log_level': 0}
        self.admin = AdminClient(self.config)

        self.victim, self.survivor = (self.enterContext(SqlServer(self.cluster.bootstrap)) for _ in range(2))
        self.victim.execute(STATEMENTS, {'processing.guarantee': 'exactly_once_v2'})

        self.consumer = Consumer(
            {
                **self.config,
                'group.id': 'check',
                'enable.auto.commit': False,
                'isolation.level': 'read_committed',
            }
        )
        self.addCleanup(self.consumer.close)
        self.consumer.assign(
            [
                TopicPartition(table, partition, OFFSET_BEGINNING)
                for table in TABLES
                for partition in range(PARTITIONS)
            ]
        )

        self.updates = collections.defaultdict(list)
        self.newest_ms = {}

    def ctl(self, *arguments):
        run_cli(*arguments, '--data-dir', self.cluster.ready['data_dir'])

    def receive(self):
        """Stores the committed updates that have arrived, and returns the number of all so far."""
        for record in self.consumer.consume(100_000, 0.1):
            if not record.error():
                self.updates[record.topic(), record.key()].append(json.loads(record.value()))
                self.newest_ms[record.topic(), record.partition()] = record.timestamp()[1]
        return sum(map(len, self.updates.values()))

    def await_progress(self):
        """Waits until each partition of each table has counted a payment that is made five
        seconds from now.
        """
        target_ms = (time.time() + 5) * 1000
        eventually(
            lambda: self.receive() and sum(newest > target_ms for newest in self.newest_ms.values()),
            len(TABLES) * PARTITIONS,
        )

    def working_servers(self, group):
        return sum(
            b'payments' in (member.assignment or b'') or b'repartition' in (member.assignment or b'')
            for found in self.admin.list_groups(group, TIMEOUT_SECONDS)
            if found.state == 'Stable'
            for member in found.members
        )

    def test_each_payment_is_counted_once(self):
        groups = [query['applicationId'] for query in self.victim.queries().values()]
        eventually(lambda: [self.working_servers(group) for group in groups], [2, 2])
        payments = Payments(self.config)
        payments.start()
        self.addCleanup(payments.stop)
        leader = self.admin.list_topics('payments', TIMEOUT_SECONDS).topics['payments'].partitions[0].leader
        self.await_progress()
        self.victim.kill()
        self.ctl('fault', 'broker', 'kill', leader)
        self.await_progress()
        self.ctl('fault', 'broker', 'start', leader)
        self.victim.start()  # Its stores may hold updates of a transaction that was aborted.
        self.await_progress()
        payments.stop()

        eventually(self.receive, len(TABLES) * payments.sent)
        self.assertEqual(set(self.updates), set(payments.amounts))
        for key, amounts in payments.amounts.items():
            self.assertEqual(
                [update['N'] for update in self.updates[key]], list(range(1, len(amounts) + 1)), key
            )
            totals = [0, *(update['TOTAL'] for update in self.updates[key])]
            self.assertCountEqual(
                [after - before for before, after in itertools.pairwise(totals)], amounts, key
            )
        shops = sorted(
            [key.decode(), len(amounts), sum(amounts)]
            for (table, key), amounts in payments.amounts.items()
            if table == 'BY_SHOP'
        )
        for server in self.victim, self.survivor:
            eventually(lambda: sorted(server.rows('SELECT * FROM by_shop;')), shops)
        print(f'{payments.sent} payments gave {len(self.updates)} exact aggregates.')


if __name__ == '__main__':
    unittest.main()
