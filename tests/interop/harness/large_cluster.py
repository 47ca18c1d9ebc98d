"""Fills a cluster with idle topics and groups, and counts what a client sends to it."""

import contextlib
import socket
import socketserver
import struct
import threading

from confluent_kafka import Producer
from confluent_kafka.admin import AdminClient, NewTopic

from harness.raw_client import RawConnection, encode_string
from harness.waiting import until

TIMEOUT_SECONDS = 600
OFFSET_COMMIT, FIND_COORDINATOR = 8, 10


def commit_start(brokers, group, topic):
    """Commits offset 0 with leader epoch 0 in partition 0, at whichever broker coordinates the group."""
    member = encode_string(group.encode()) + struct.pack('>ih', -1, 0)
    offsets = struct.pack('>i', 1) + encode_string(topic.encode()) + struct.pack('>iiqih', 1, 0, 0, 0, 0)
    until(
        lambda: any(broker.call(OFFSET_COMMIT, 6, member + offsets).endswith(bytes(2)) for broker in brokers),
        f'{group} has committed',
    )


def populate(bootstrap, topics, groups, partitions=1, replicas=1):
    """Creates topics with one record each, and groups with a commit before it. Returns the names of both."""
    settings = {'bootstrap.servers': bootstrap, 'log_level': 0}
    topic_names = [f'topic-{number:04}' for number in range(topics)]
    group_names = [f'group-{number:04}' for number in range(groups)]

    admin = AdminClient(settings)
    for future in admin.create_topics(
        [NewTopic(name, partitions, replicas) for name in topic_names]
    ).values():
        future.result()

    producer = Producer({**settings, 'enable.idempotence': True})
    for name in topic_names:
        producer.produce(name, 'first', partition=0)
    assert producer.flush(TIMEOUT_SECONDS) == 0

    with contextlib.ExitStack() as stack:
        brokers = [stack.enter_context(RawConnection(address)) for address in bootstrap.split(',')]
        brokers[0].call(FIND_COORDINATOR, 0, encode_string(b'any'))  # It creates __consumer_offsets.
        for group, topic in zip(group_names, topic_names):
            commit_start(brokers, group, topic)
    return topic_names, group_names


class CountingProxy(socketserver.ThreadingTCPServer):
    """A SOCKS5 proxy for plaintext Kafka connections. `requests` has the API key of each request. `sizes`
    covers both directions.
    """

    daemon_threads = True

    def __init__(self):
        super().__init__(('127.0.0.1', 0), Relay)
        self.address = f'127.0.0.1:{self.server_address[1]}'
        self.requests, self.sizes = [], []

    def __enter__(self):
        threading.Thread(target=self.serve_forever, daemon=True).start()
        return self

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()


class Relay(socketserver.StreamRequestHandler):
    disable_nagle_algorithm = True

    def handle(self):
        with (
            contextlib.suppress(OSError, IndexError),
            socket.create_connection(self.read_destination()) as broker,
        ):
            broker.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            self.wfile.write(b'\5\0\0\1' + bytes(6))
            threading.Thread(target=self.relay_responses, args=[broker], daemon=True).start()

            while length := self.rfile.read(4):
                request = self.rfile.read(int.from_bytes(length, 'big'))
                self.server.requests.append(int.from_bytes(request[:2], 'big'))
                self.server.sizes.append(4 + len(request))
                broker.sendall(length + request)
            broker.shutdown(socket.SHUT_RDWR)

    def read_destination(self):
        """Source: RFC 1928."""
        read = self.rfile.read
        read(read(2)[1])
        self.wfile.write(b'\5\0')

        is_ipv4 = read(4)[3] == 1
        host = socket.inet_ntoa(read(4)) if is_ipv4 else read(read(1)[0]).decode()
        return host, int.from_bytes(read(2), 'big')

    def relay_responses(self, broker):
        with contextlib.suppress(OSError):
            while data := broker.recv(1 << 20):
                self.server.sizes.append(len(data))
                self.request.sendall(data)
        with contextlib.suppress(OSError):
            self.request.shutdown(socket.SHUT_RDWR)
