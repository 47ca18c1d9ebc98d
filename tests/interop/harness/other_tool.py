"""Starts a reassignment as another tool would, without the checks and the journal of a plan."""

import socket
import struct

from harness import framing

ALTER_PARTITION_REASSIGNMENTS = 45


def reassign(address, topic, partition, replicas):
    """`address` is (host, port) of a live broker."""
    no_tags, one_item = b'\0', b'\2'
    name = bytes([len(topic) + 1]) + topic.encode()
    assignment = struct.pack(f'>iB{len(replicas)}i', partition, len(replicas) + 1, *replicas)
    body = no_tags + struct.pack('>i', 60_000) + one_item + name + one_item + assignment + no_tags * 3

    with socket.create_connection(address, 60) as connection, connection.makefile('rb') as stream:
        connection.sendall(framing.request(ALTER_PARTITION_REASSIGNMENTS, 0, 1, body))
        response = stream.read(int.from_bytes(stream.read(4), 'big'))

    assert name + one_item + struct.pack('>ih', partition, 0) in response, response
