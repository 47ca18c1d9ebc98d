"""container_client.py HOST BASE_PORT CA_FILE NAME OTHER: exchanges records with the client OTHER on each
listener of the image.

It writes to all three partitions of the listener's topic, and then waits for OTHER's records, so both must
run at the same time.
"""

import sys
import time

from aws_msk_iam_sasl_signer import MSKAuthTokenProvider
from confluent_kafka import Consumer, Producer

host, base_port, ca_file, name, other = sys.argv[1:]
SASL = {'security.protocol': 'SASL_SSL'}
LISTENERS = [
    ('plaintext', 201, {}),
    ('tls', 401, {'security.protocol': 'SSL'}),
    (
        'scram',
        601,
        {
            **SASL,
            'sasl.mechanism': 'SCRAM-SHA-512',
            'sasl.username': 'alice',
            'sasl.password': 'alice-secret',
        },
    ),
    (
        'iam',
        801,
        {
            **SASL,
            'sasl.mechanism': 'OAUTHBEARER',
            'oauth_cb': lambda _: (
                MSKAuthTokenProvider.generate_auth_token('us-east-1')[0],
                time.time() + 600,
            ),
        },
    ),
]

for topic, offset, security in LISTENERS:
    config = {
        'bootstrap.servers': f'{host}:{int(base_port) + offset}',
        'ssl.ca.location': ca_file,
        **security,
    }
    producer = Producer(config)
    missing = {0, 1, 2}
    for partition in missing:
        producer.produce(topic, name, partition=partition)
    assert producer.flush(30) == 0, f'{name} cannot write with {topic}'
    consumer = Consumer({**config, 'group.id': f'{name}-{topic}', 'auto.offset.reset': 'earliest'})
    consumer.subscribe([topic])
    while missing:
        record = consumer.poll(45)
        assert record is not None, f'{name} has read nothing from {other} with {topic}'
        if record.value() == other.encode():
            missing.discard(record.partition())
    consumer.close()
    print(topic)
