"""A pipelined request sees the effects of the earlier requests on its connection (decision 0051)."""

import unittest

from harness import clients, server
from harness.differential.comparison import Broker, values_of
from harness.differential.scenarios import pipelined_requests


class RequestOrder(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        server.serve(cls, '--preset', 'single')

    def setUp(self):
        self.topic = clients.create_topic(self.server, self._testMethodName)
        self.requests = pipelined_requests(self.topic, 'group', 0)
        self.broker = Broker(self.server.address())
        self.addCleanup(self.broker.connection.close)
        for request in (
            ('FindCoordinator', 1, {'key': 'group'}),
            self.requests['OffsetFetch'],
            self.requests['ListOffsets'],
        ):
            self.broker.poll(*request, lambda response: not any(values_of(response, 'error_code')))

    def last_response(self, *apis, meanwhile=lambda: None):
        """Queues the requests behind each other, and returns the response to the last one."""
        for api, version, request in map(self.requests.get, apis):
            self.broker.connection.send(api, version, self.broker.resolved(request))
        meanwhile()
        return [self.broker.connection.receive() for _ in apis][-1]

    def produce(self):
        self.server.ctl('produce', self.topic, stdin='record')

    def test_the_end_offset_includes_the_record_that_completed_an_earlier_fetch(self):
        self.assertEqual(
            values_of(self.last_response('Fetch', 'ListOffsets', meanwhile=self.produce), 'offset'), [1]
        )

    def test_a_produce_does_not_overtake_a_waiting_fetch(self):
        self.assertEqual(
            values_of(self.last_response('Fetch', 'Produce', meanwhile=self.produce), 'base_offset'), [1]
        )

    def test_the_end_offset_includes_earlier_produces(self):
        self.assertEqual(
            values_of(
                self.last_response('Fetch', 'Produce', 'Produce', 'ListOffsets', meanwhile=self.produce),
                'offset',
            ),
            [3],
        )

    def test_an_offset_fetch_returns_an_earlier_commit(self):
        response = self.last_response('Fetch', 'OffsetCommit', 'OffsetFetch', meanwhile=self.produce)
        self.assertEqual(values_of(response, 'committed_offset'), [0])


if __name__ == '__main__':
    unittest.main()
