"""round_trip.py IMAGE [kraft]: starts the image with the stock Kafka module, writes a record, and prints what
a consumer group reads.
"""

import sys

from kafka import KafkaConsumer, KafkaProducer
from testcontainers.community.kafka import KafkaContainer

container = KafkaContainer(sys.argv[1])
with container.with_kraft() if 'kraft' in sys.argv else container:
    servers = container.get_bootstrap_server()
    producer = KafkaProducer(bootstrap_servers=servers)
    producer.send('orders', b'hello').get(60)
    producer.close()
    consumer = KafkaConsumer(
        'orders', bootstrap_servers=servers, group_id='test', auto_offset_reset='earliest'
    )
    print(next(consumer).value.decode())
    consumer.close()
