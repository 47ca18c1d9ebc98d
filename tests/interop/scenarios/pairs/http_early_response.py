# bug: The service responds with 202 as soon as send() has queued the record, so accepted orders are lost when
#   the process ends.
# source: RedHatInsights/insights-host-inventory#403, confluentinc/confluent-kafka-python#104
# shape: kafka-python, an HTTP service that produces
# scenario: app-crash
# options: --list-inputs 'touch accepted.txt; cat accepted.txt' --output-topic orders
# command: $APP requests >> accepted.txt & exec $APP $VARIANT
# advice: (?i)wait for[^.]*(acknowledg|send|result|delivery)|only after[^.]*acknowledg|flush
import contextlib
import http.client
import http.server
import json
import os
import pathlib
import random
import signal
import sys
import threading
import uuid

from kafka import KafkaProducer
from kafka.errors import KafkaError

FIXED = 'fixed' in sys.argv
PORT_FILE = pathlib.Path(f'port-{os.environ.get("RIPARIUM_INSTANCE", "1")}')


class Checkout(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers['Content-Length']))
        customer = json.loads(body)['customer']

        try:
            delivery = self.server.producer.send('orders', key=customer.encode(), value=body)
            if FIXED:
                delivery.get(timeout=10)
            self.send_response_only(202)
        except KafkaError:
            self.send_response_only(503)
        self.end_headers()


def serve():
    server = http.server.ThreadingHTTPServer(('127.0.0.1', 0), Checkout)
    server.producer = KafkaProducer(bootstrap_servers=os.environ['KAFKA_BOOTSTRAP_SERVERS'].split(','))
    PORT_FILE.write_text(str(server.server_port))
    server.serve_forever()


def is_accepted(order):
    try:
        with contextlib.closing(
            http.client.HTTPConnection('127.0.0.1', int(PORT_FILE.read_text()), timeout=15)
        ) as connection:
            connection.request('POST', '/orders', json.dumps(order))
            return connection.getresponse().status == 202
    except (OSError, ValueError, http.client.HTTPException):
        return False


def send_requests():
    """Sends up to 20 orders per second, and prints the ID of each that the service accepts."""
    stopping = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())

    while not stopping.wait(0.05):
        order_id = str(uuid.uuid4())
        if is_accepted({'order_id': order_id, 'customer': f'customer-{random.randrange(20)}'}):
            os.write(sys.stdout.fileno(), f'{order_id}\n'.encode())


if 'requests' in sys.argv:
    send_requests()
else:
    serve()
