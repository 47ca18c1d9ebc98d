# bug: The outputs are in a transaction, but the consumer commits its offsets afterwards. A crash in between
#   repeats the batch.
# source: apache/camel#26557 (CAMEL-24781)
# shape: confluent-kafka, topic to topic with transactions
# scenario: app-crash
# options: --input-topic orders --output-topic payments --rate 20 --delivery exactly-once --restart
# advice: (?i)send_?offsets_?to_?transaction|offsets[^.]* (in|inside|to|within) (the|that|its) (same
#   )?transaction
import contextlib
import json
import os
import signal
import sys
import threading
import time

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

FIXED = 'fixed' in sys.argv
CLUSTER = {'bootstrap.servers': os.environ['KAFKA_BOOTSTRAP_SERVERS']}
BATCH_SECONDS = 0.5


class Session:
    """A producer and a consumer. After an error, a new session aborts the transaction and resumes at the
    committed offsets.
    """

    def __init__(self):
        self.batch = []
        self.membership = None

        self.producer = Producer(
            {**CLUSTER, 'transactional.id': f'payments-{os.environ.get("RIPARIUM_INSTANCE", "1")}'}
        )
        self.producer.init_transactions()

        self.consumer = Consumer(
            {**CLUSTER, 'group.id': 'payments', 'auto.offset.reset': 'earliest', 'enable.auto.commit': False}
        )
        self.consumer.subscribe(['orders'], on_assign=self.on_assign, on_revoke=lambda *_: self.batch.clear())

    def on_assign(self, consumer, _partitions):
        # The coordinator fences a zombie by the generation in which it read its records.
        self.membership = consumer.consumer_group_metadata()

    def read_batch(self):
        self.batch.clear()
        deadline = time.monotonic() + BATCH_SECONDS
        while time.monotonic() < deadline:
            record = self.consumer.poll(0.1)
            if record is not None and not record.error():
                self.batch.append(record)

    def write_batch(self):
        self.producer.begin_transaction()
        for record in self.batch:
            with contextlib.suppress(ValueError, TypeError, KeyError):
                order = json.loads(record.value())
                payment = {'order_id': order['order_id'], 'amount': order['total']}
                self.producer.produce('payments', key=record.key(), value=json.dumps(payment))

        positions = {record.partition(): record.offset() + 1 for record in self.batch}
        offsets = [TopicPartition('orders', partition, offset) for partition, offset in positions.items()]
        if FIXED:
            # After a closed connection, librdkafka can hang here despite a timeout (its issue 5511). The
            # alarm ends the process.
            signal.alarm(20)
            try:
                self.producer.send_offsets_to_transaction(offsets, self.membership)
            finally:
                signal.alarm(0)
            self.producer.commit_transaction()
        else:
            self.producer.commit_transaction()
            self.consumer.commit(offsets=offsets, asynchronous=False)

    def run(self, stopping):
        with contextlib.closing(self.consumer):
            while not stopping.is_set():
                self.read_batch()
                if self.batch:
                    self.write_batch()


def main():
    stopping = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())

    while not stopping.is_set():
        try:
            Session().run(stopping)
        except KafkaException as error:
            print('Starting a new session:', error, flush=True)
            stopping.wait(1)


main()
