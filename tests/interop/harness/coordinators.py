"""Waits for the coordinators of a cluster before its responses are compared."""

from harness.differential.comparison import Broker, values_of


def await_coordinators(address):
    broker = Broker(address)
    for key_type, key in enumerate(['group', 'transaction', 'group:AAAAAAAAAAAAAAAAAAAAAQ:0']):
        broker.poll(
            'FindCoordinator',
            6,
            {'key_type': key_type, 'coordinator_keys': [key]},
            lambda response: values_of(response, 'error_code') == [0],
        )
    broker.connection.close()
