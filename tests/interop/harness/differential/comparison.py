"""Sends each request to Riparium and to Apache Kafka, and compares the responses.

Brokers invent topic ids, producer ids and member ids. A scenario sees an alias instead, which is the same for
both brokers.
"""

import contextlib
import dataclasses
import itertools
import os
import time

from harness.schema import MESSAGES
from harness.waiting import attempts, retries

from .protocol import CLOSED, Connection, record_batch

# Free text, clocks, addresses and sizes legitimately differ.
IGNORED = {
    'throttle_time_ms',
    'error_message',
    'acknowledge_error_message',
    'batch_index_error_message',
    'host',
    'port',
    'rack',
    'client_host',
    'cluster_id',
    'last_timestamp',
    'transaction_start_time_ms',
    'records',
    'documentation',
}
ALIASED = {'topic_id', 'producer_id', 'member_id', 'leader'}
# COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR, CONCURRENT_TRANSACTIONS
TRANSIENT = {14, 15, 16, 51}
SETTLE_SECONDS = 3
FIRST_PRODUCER_ALIAS = 10**12
unique = itertools.count(1)


def values_of(tree, suffix):
    """Every value in a response whose field name ends with `suffix`."""
    if isinstance(tree, list):
        return [value for item in tree for value in values_of(item, suffix)]
    if isinstance(tree, dict):
        return [
            value
            for name, item in tree.items()
            for value in ([item] if name.endswith(suffix) else values_of(item, suffix))
        ]
    return []


def differing(ours, theirs, path=''):
    """(path, our value, Kafka's value) of every field that differs."""
    if isinstance(ours, dict) and isinstance(theirs, dict) and ours.keys() == theirs.keys():
        return [
            found
            for name in ours
            for found in differing(ours[name], theirs[name], f'{path}.{name}'.lstrip('.'))
        ]
    if isinstance(ours, list) and isinstance(theirs, list) and len(ours) == len(theirs):
        return [
            found
            for our_item, their_item in zip(ours, theirs)
            for found in differing(our_item, their_item, path)
        ]
    return [] if ours == theirs else [(path, ours, theirs)]


@dataclasses.dataclass
class Difference(Exception):
    api: str
    version: int
    request: dict
    ours: dict
    theirs: dict

    @property
    def fields(self):
        return differing(self.ours, self.theirs)

    def __str__(self):
        return f'{self.api} v{self.version} {self.request}\n' + '\n'.join(
            f'    {path}: Riparium {ours}, Kafka {theirs}' for path, ours, theirs in self.fields[:6]
        )


class Broker:
    """One side of the comparison."""

    def __init__(self, address):
        self.address, self.connection = address, Connection(address)
        self.aliases, self.originals = {}, {}

    def learn(self, original, alias):
        if original not in self.aliases:
            self.aliases[original], self.originals[alias] = alias, original

    def resolved(self, tree, name=''):
        if isinstance(tree, dict):
            if name == 'records':
                return record_batch(**self.resolved(tree))
            return {key: self.resolved(value, key) for key, value in tree.items()}
        if isinstance(tree, list):
            return [self.resolved(item, name) for item in tree]
        return self.originals.get(tree, tree) if name.endswith((*ALIASED, 'producer_id_filters')) else tree

    def normalized(self, tree, name=''):
        """With aliases, without IGNORED fields, and with lists sorted: Kafka's order is often that of a hash
        table.
        """
        if isinstance(tree, dict):
            return {key: self.normalized(value, key) for key, value in tree.items() if key not in IGNORED}
        if isinstance(tree, list):
            return sorted((self.normalized(item) for item in tree), key=self.sort_key)
        if name in ALIASED and tree not in self.aliases and isinstance(tree, str) and tree.count('-') >= 5:
            return 'a member whose JoinGroup is pending'
        return self.aliases.get(tree, tree) if name in ALIASED else tree

    @staticmethod
    def sort_key(item):
        return repr(
            sorted(item.items(), key=lambda field: field[0].endswith('error_code'))
            if isinstance(item, dict)
            else item
        )

    def call(self, api, version, request):
        """The raw response, after retrying transient errors."""
        for _ in retries(SETTLE_SECONDS):
            self.connection.send(api, version, self.resolved(request))
            response = self.connection.receive()

            if response is CLOSED:
                self.connection.close()
                self.connection = Connection(self.address)
            if not TRANSIENT & set(values_of(response, 'error_code')):
                break

        return response

    def poll(self, api, version, request, condition):
        for _ in attempts(lambda: f'{self.address} still answers {api} with {response}'):
            if condition(response := self.call(api, version, request)):
                return response

    def await_metadata(self):
        """Returns when the broker has applied every earlier metadata change. Kafka shows a change before it
        has acted on it, so it takes a second change to know that the first is complete.
        """
        resource = {'resource_type': 32, 'resource_name': f'barrier-{os.getpid()}'}
        for _ in range(2):
            key, value = 'consumer.session.timeout.ms', str(45001 + next(unique) % 10000)
            self.call(
                'IncrementalAlterConfigs',
                1,
                {'resources': [{**resource, 'configs': [{'name': key, 'value': value}]}]},
            )
            self.poll(
                'DescribeConfigs',
                4,
                {'resources': [{**resource, 'configuration_keys': [key]}]},
                lambda response: value in values_of(response, 'value'),
            )


class Comparison:
    """One run of one scenario. Its methods return Kafka's normalized response, and raise a Difference unless
    `tolerated` accepts it.
    """

    def __init__(self, addresses, draw, tolerated, broker_class=Broker):
        self.brokers, self.draw, self.tolerated = (
            [broker_class(address) for address in addresses],
            draw,
            tolerated,
        )
        self.history, self.pending = [], []
        self.prefix = f'run{time.time_ns() // 1000}-'
        self.served = [
            {
                row['api_key']: range(row['min_version'], row['max_version'] + 1)
                for row in broker.call('ApiVersions', 0, {})['api_keys']
            }
            for broker in self.brokers
        ]

    def close(self):
        for connection in [broker.connection for broker in self.brokers] + [
            our_item for *_, both in self.pending for our_item in both
        ]:
            connection.close()

    def version(self, api, lowest=0, highest=99):
        """A version that both brokers serve; the newest in half of the cases."""
        ours, theirs = (served[MESSAGES[api + 'Request'].key] for served in self.served)
        versions = [version for version in ours if version in theirs and lowest <= version <= highest]
        return self.draw.choice([versions[-1], self.draw.choice(versions)])

    def learn(self, api, responses):
        number = next(unique)
        for broker, response in zip(self.brokers, responses):
            if api == 'CreateTopics':
                for topic in response.get('topics', []):
                    if any(topic.get('topic_id', b'')):
                        broker.learn(
                            topic['topic_id'], f'{number}{topic["name"][-8:]}'.encode().ljust(16)[:16]
                        )
            elif api in ('InitProducerId', 'EndTxn') and response.get('producer_id', -1) >= 0:
                broker.learn(response['producer_id'], FIRST_PRODUCER_ALIAS + number)
            elif api == 'JoinGroup' and response.get('member_id', '').count('-') >= 5:
                broker.learn(response['member_id'], f'member{number}')

    def compare(self, api, version, request, responses, keep=lambda response: response):
        ours, theirs = (
            keep(broker.normalized(response)) for broker, response in zip(self.brokers, responses)
        )
        if ours != theirs and not self.tolerated(
            difference := Difference(api, version, request, ours, theirs)
        ):
            raise difference
        return theirs

    def write(self, api, version=None, **request):
        """A request that may change something, and is therefore sent once."""
        version = self.version(api) if version is None else version
        responses = [broker.call(api, version, request) for broker in self.brokers]
        self.history.append(f'{api} v{version} {request} -> {values_of(responses[1], "error_code")}')
        self.learn(api, responses)
        return self.compare(api, version, request, responses)

    def read(self, api, version=None, keep=lambda response: response, **request):
        """A request that changes nothing. It is repeated for a while if the responses differ, because Kafka
        applies some changes later.
        """
        version = self.version(api) if version is None else version
        for _ in retries(SETTLE_SECONDS):
            try:
                return self.compare(
                    api,
                    version,
                    request,
                    [broker.call(api, version, request) for broker in self.brokers],
                    keep,
                )
            except Difference as difference:
                last = difference
        raise last

    def pipeline(self, requests, meanwhile):
        """Sends each (api, version, request) without awaiting a response, calls `meanwhile`, and compares the
        responses.
        """
        with contextlib.ExitStack() as stack:
            connections = [
                stack.enter_context(contextlib.closing(Connection(broker.address))) for broker in self.brokers
            ]

            for api, version, request in requests:
                self.history.append(f'pipelined {api} v{version} {request}')
                for broker, connection in zip(self.brokers, connections):
                    connection.send(api, version, broker.resolved(request))

            meanwhile()
            for api, version, request in requests:
                self.compare(api, version, request, [connection.receive() for connection in connections])

    def administer(self, api, version=None, **request):
        response = self.write(api, version, **request)
        if 0 in values_of(response, 'error_code'):
            for broker in self.brokers:
                broker.await_metadata()
        return response

    def begin(self, api, version, **request):
        """Sends a request that may wait for other members, on a connection of its own. finished() compares
        its responses.
        """
        connections = [Connection(broker.address) for broker in self.brokers]
        for broker, connection in zip(self.brokers, connections):
            connection.send(api, version, broker.resolved(request))
        self.history.append(f'{api} v{version} {request}')
        self.pending.append((api, version, request, connections))
        connections[0].readable(0.2)

    def finished(self):
        """(api, request, response) of the requests from begin() that either broker has answered by now. The
        newest comes first, because it is the cause of any difference in the others.
        """
        done = [
            entry
            for entry in reversed(self.pending)
            if any(connection.readable(0.02) for connection in entry[-1])
        ]

        received = []
        for entry in done:
            api, version, request, connections = entry
            responses = [
                our_item.receive() if our_item.readable(SETTLE_SECONDS) else {'response': 'none yet'}
                for our_item in connections
            ]

            self.history.append(
                f'  {api} of {request["member_id"]!r} -> {values_of(responses[1], "error_code")}'
            )
            self.learn(api, responses)
            received.append((api, version, request, responses))

            self.pending.remove(entry)
            for connection in connections:
                connection.close()

        return [
            (api, request, self.compare(api, version, request, responses))
            for api, version, request, responses in received
        ]
