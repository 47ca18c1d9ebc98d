#!/usr/bin/python3 -B
"""cluster.py ACCOUNT [--no-components]: creates the reference cluster in the account of a running window, and
runs its clients.

The cluster has every feature, 30 topics with long names, a failing connector, a lagging group and a denied
producer. --no-components leaves out Connect, SQL and Firehose, which need downloads. The clients are
librdkafka's, in this process. When everything runs, the script prints a line of JSON with the cluster's
document and data folder. It then reads commands from standard input, answers each with a line of JSON, and
ends with that input:

    counts   What each client has measured so far.
    pause    Stop producing and consuming, commit, and then answer as `counts` does.
    resume   Continue.
"""

import collections
import json
import os
import pathlib
import struct
import subprocess
import sys
import threading
import time

import boto3
import confluent_kafka

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
from harness.waiting import until

NAME = 'commerce-platform-staging'
ENDPOINT = 'http://127.0.0.1:4590'
ORDERS, PAYMENTS = 'commerce.orders.order-placed.v2', 'commerce.payments.payment-authorized.v1'
CLICKS, EXPORTS = 'analytics.clickstream.page-viewed.raw', 'finance.ledger.nightly-export.v1'
QUIET_TOPICS = [
    f'{domain}.{event}.v1'
    for domain, events in {
        'commerce.orders': 'order-cancelled order-shipped order-delivered return-requested',
        'commerce.payments': 'payment-captured payment-refunded chargeback-opened',
        'commerce.inventory': 'stock-level-changed reservation-expired warehouse-transfer-completed',
        'customer.accounts': 'account-created address-changed marketing-consent-updated '
        'password-reset-requested',
        'logistics.shipping': 'label-printed carrier-tracking-updated customs-declaration-filed',
        'marketing.campaigns': 'email-delivered email-bounced push-notification-opened',
        'platform.audit': 'administrator-action-recorded feature-flag-changed',
        'risk.fraud-detection': 'transaction-scored manual-review-requested',
    }.items()
    for event in events.split()
]
CUSTOMERS = 'customer.accounts.profile-snapshot.compacted'
ORDER_SCHEMA = {
    'type': 'record',
    'name': 'OrderPlaced',
    'fields': [
        {'name': 'id', 'type': 'long'},
        {'name': 'customer', 'type': 'string'},
        {'name': 'total', 'type': 'double'},
    ],
}
STATEMENTS = f"""
CREATE STREAM payments (id BIGINT, currency VARCHAR, amount DOUBLE) WITH (KAFKA_TOPIC = '{PAYMENTS}', VALUE_FORMAT = 'JSON');
CREATE TABLE totals WITH (KAFKA_TOPIC = 'commerce.payments.totals-by-currency') AS
  SELECT currency, SUM(amount) AS total FROM payments GROUP BY currency;
"""


def ripariumctl(*words, stdin=''):
    program = pathlib.Path(os.environ['RIPARIUM_BIN'], 'ripariumctl')
    done = subprocess.run(
        [program, *map(str, words)], input=stdin, capture_output=True, text=True, timeout=600, check=False
    )
    assert done.returncode == 0, f'{words}: {done.stdout}{done.stderr}'
    return done.stdout


def avro_long(number):
    """Encodes a number that is not negative."""
    encoded, rest = bytearray(), number << 1
    while rest > 0x7F:
        encoded.append(rest & 0x7F | 0x80)
        rest >>= 7
    return bytes([*encoded, rest])


def customer_of(number):
    """Every third record has the same key, so that one partition is hot."""
    return 'customer-0001' if number % 3 == 0 else f'customer-{number * 7 % 200:04}'


def order(schema_id, number):
    customer = customer_of(number).encode()
    return (
        struct.pack('>bI', 0, schema_id)
        + avro_long(number)
        + avro_long(len(customer))
        + customer
        + struct.pack('<d', 5 + number % 400 / 4)
    )


def payment(number):
    return json.dumps(
        {'id': number, 'currency': ('EUR', 'USD', 'VND')[number % 3], 'amount': 5 + number % 90}
    )


def click(number):
    return json.dumps(
        {
            'page': f'/products/{number % 50}',
            'referrer': 'https://search.example.com/?q=' + 'shoes+' * (number % 40),
        }
    )


class Client(threading.Thread):
    """Handles `rate` records per second, except while `paused` is set. The lock is held during each step."""

    paused = threading.Event()

    def __init__(self, name, rate):
        super().__init__(name=name, daemon=True)
        self.rate, self.counts, self.lock = rate, collections.Counter(), threading.Lock()

    def run(self):
        due = time.monotonic()
        while True:
            due = max(due + 1 / self.rate, time.monotonic() - 1)
            threading.Event().wait(due - time.monotonic())
            with self.lock:
                if not self.paused.is_set():
                    self.step()


class Producer(Client):
    def __init__(self, bootstrap, name, topic, rate, value_of):
        super().__init__(name, rate)
        self.topic, self.value_of, self.sent = topic, value_of, 0
        self.kafka = confluent_kafka.Producer(
            {
                'bootstrap.servers': bootstrap,
                'client.id': name,
                'linger.ms': 100,
                'log_level': 0,
                'on_delivery': lambda error, _: self.counts.update(['failed' if error else 'acknowledged']),
            }
        )

    def step(self):
        self.sent += 1
        try:
            self.kafka.produce(self.topic, self.value_of(self.sent), customer_of(self.sent))
        except confluent_kafka.KafkaException:  # librdkafka remembers a denial.
            self.counts['failed'] += 1
        self.kafka.poll(0)

    def finish(self):
        self.kafka.flush()


class Consumer(Client):
    """Its group has the same name. It reads up to `batch` records in each of `rate` steps."""

    def __init__(self, bootstrap, name, topic, rate, batch):
        super().__init__(name, rate)
        self.topic, self.batch = topic, batch
        self.kafka = confluent_kafka.Consumer(
            {
                'bootstrap.servers': bootstrap,
                'client.id': name,
                'group.id': name,
                'log_level': 0,
                'auto.offset.reset': 'earliest',
                'auto.commit.interval.ms': 1000,
            }
        )
        self.kafka.subscribe([topic])

    def step(self):
        self.counts['consumed'] += sum(not record.error() for record in self.kafka.consume(self.batch, 0))

    def finish(self):
        try:
            self.kafka.commit(asynchronous=False)
        except confluent_kafka.KafkaException as error:
            assert error.args[0].code() == confluent_kafka.KafkaError._NO_OFFSET, error


def create_cluster():
    """Returns the plaintext bootstrap servers."""
    msk = boto3.client(
        'kafka', 'us-east-1', endpoint_url=ENDPOINT, aws_access_key_id='any', aws_secret_access_key='any'
    )
    arn = msk.create_cluster(
        ClusterName=NAME,
        KafkaVersion='3.9.x.kraft',
        NumberOfBrokerNodes=3,
        StorageMode='TIERED',
        Tags={'team': 'commerce'},
        BrokerNodeGroupInfo={
            'InstanceType': 'kafka.m5.large',
            'ClientSubnets': [
                'subnet-00000000000000001',
                'subnet-00000000000000002',
                'subnet-00000000000000003',
            ],
        },
        ClientAuthentication={
            'Unauthenticated': {'Enabled': True},
            'Sasl': {'Scram': {'Enabled': True}, 'Iam': {'Enabled': True}},
        },
        EncryptionInfo={'EncryptionInTransit': {'ClientBroker': 'TLS_PLAINTEXT', 'InCluster': True}},
    )['ClusterArn']
    until(
        lambda: msk.describe_cluster(ClusterArn=arn)['ClusterInfo']['State'] == 'ACTIVE',
        'the cluster is active',
        300,
    )
    return msk.get_bootstrap_brokers(ClusterArn=arn)['BootstrapBrokerString']


def create_resources(ctl):
    """Returns the ID of the orders' schema."""
    topics = [
        {'name': name, 'partitions': 1 + index % 3} for index, name in enumerate([EXPORTS, *QUIET_TOPICS])
    ]
    topics += [
        {'name': ORDERS, 'partitions': 6},
        {'name': PAYMENTS, 'partitions': 3},
        {'name': CUSTOMERS, 'partitions': 3, 'config': {'cleanup.policy': 'compact'}},
        {
            'name': CLICKS,
            'partitions': 3,
            'config': {'remote.storage.enable': 'true', 'segment.bytes': 1 << 20, 'local.retention.bytes': 1},
        },
    ]

    document = pathlib.Path('resources.json')
    document.write_text(
        json.dumps(
            {
                'topics': topics,
                'schemas': [{'subject': f'{ORDERS}-value', 'schema': json.dumps(ORDER_SCHEMA)}],
                'acls': [
                    {
                        'principal': 'User:finance-reporting',
                        'topic': EXPORTS,
                        'operations': ['read', 'write'],
                    },
                    {'principal': 'User:*', 'topic': EXPORTS, 'operations': ['describe']},
                ],
                'quotas': [{'client_id': 'clickstream-collector', 'producer_byte_rate': 1 << 20}],
            }
        )
    )

    ctl('schema', 'enable')
    ctl('apply', '-f', document)
    ctl('user', 'create', 'finance-reporting')
    ctl('alarm', 'recommended')

    ctl('produce', CLICKS, stdin=''.join(click(number) + '\n' for number in range(30_000)))
    return json.loads(ctl('schema', 'describe', f'{ORDERS}-value', '-o', 'json'))['id']


def create_mapping(account):
    in_account = '--account', account
    ripariumctl('aws', 'function', 'create', 'notify-customer', '--command', 'cat > /dev/null', *in_account)
    ripariumctl(
        'aws',
        'mapping',
        'create',
        'notify-customer',
        PAYMENTS,
        '--cluster',
        NAME,
        '--window',
        '2s',
        *in_account,
    )


def create_pipelines(ctl, account):
    ctl('connect', 'enable')
    ctl('sql', 'enable')
    ctl('sql', stdin=STATEMENTS)

    converter = 'org.apache.kafka.connect.json.JsonConverter'
    # The second connector expects JSON in an Avro topic.
    for name, topic in ('payments-to-audit-file', PAYMENTS), ('orders-to-data-warehouse', ORDERS):
        config = {
            'connector.class': 'FileStreamSink',
            'topics': topic,
            'file': os.devnull,
            'value.converter': converter,
            'value.converter.schemas.enable': 'false',
            'key.converter': 'org.apache.kafka.connect.storage.StringConverter',
        }
        ctl('connector', 'create', name, *(f'--config={key}={value}' for key, value in config.items()))

    s3 = boto3.client(
        's3', 'us-east-1', endpoint_url=ENDPOINT, aws_access_key_id='any', aws_secret_access_key='any'
    )
    s3.create_bucket(Bucket='commerce-data-lake')
    ripariumctl(
        'aws',
        'firehose',
        'create',
        'clickstream-to-data-lake',
        '--cluster',
        NAME,
        '--topic',
        CLICKS,
        '--bucket',
        'commerce-data-lake',
        '--buffer-interval',
        '30s',
        '--account',
        account,
    )


def serve_commands(clients):
    for command in map(str.strip, sys.stdin):
        assert command in ('counts', 'pause', 'resume'), command
        if command == 'resume':
            Client.paused.clear()
        elif command == 'pause':
            Client.paused.set()
            for client in clients:
                with client.lock:
                    client.finish()

        print(
            json.dumps({client.name: {'topic': client.topic, **client.counts} for client in clients}),
            flush=True,
        )


def main():
    account = pathlib.Path(sys.argv[1]).resolve()
    os.chdir(account.parent)
    data_dir = account / f'clusters/{NAME}.data'

    def ctl(*words, **options):
        return ripariumctl(*words, '--data-dir', data_dir, **options)

    bootstrap = create_cluster()
    schema_id = create_resources(ctl)
    create_mapping(account)

    has_components = '--no-components' not in sys.argv
    if has_components:
        create_pipelines(ctl, account)

    clients = [
        Producer(bootstrap, 'order-service', ORDERS, 30, lambda number: order(schema_id, number)),
        Producer(bootstrap, 'payment-gateway', PAYMENTS, 10, payment),
        Producer(bootstrap, 'clickstream-collector', CLICKS, 20, click),
        Producer(bootstrap, 'legacy-ledger-exporter', EXPORTS, 2, payment),
        Consumer(bootstrap, 'invoice-generator', ORDERS, 5, 500),
        Consumer(bootstrap, 'fraud-scoring', PAYMENTS, 5, 500),
        Consumer(bootstrap, 'warehouse-picking-scheduler', ORDERS, 5, 1),
    ]
    for client in clients:
        client.start()
    until(lambda: all(sum(client.counts.values()) for client in clients), 'every client is active')
    if has_components:
        until(
            lambda: 'failed' in ctl('connector', 'list').lower(),
            lambda: 'a failed connector in ' + ctl('connector', 'list'),
            60,
        )

    print(
        json.dumps(
            {
                'document': str(data_dir.with_suffix('.riparium')),
                'data_dir': str(data_dir),
                'bootstrap': bootstrap,
            }
        ),
        flush=True,
    )
    serve_commands(clients)
    os._exit(0)  # librdkafka would wait for brokers that may be gone.


if __name__ == '__main__':
    main()
