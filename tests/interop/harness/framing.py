"""Builds the frames of Kafka requests."""

import struct


def frame(body, size=None):
    return struct.pack('>i', len(body) if size is None else size) + body


def request(key, version, correlation, body=b'', client=b'test'):
    return frame(struct.pack('>hhih', key, version, correlation, len(client)) + client + body)
