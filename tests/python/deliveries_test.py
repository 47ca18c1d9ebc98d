"""An accepted event is kept until it is delivered or dead-lettered."""

import dataclasses
import json
import pathlib
import tempfile
import unittest
from unittest import mock

from harness.waiting import until_equal
from riparium_aws import deliveries, outbox
from riparium_aws.deliveries import Attempt, Dispatcher, MissingTarget
from riparium_aws.outbox import Event, Outbox

FUNCTION = 'arn:aws:lambda:us-east-1:000000000000:function:f'
QUEUE = 'arn:aws:sqs:us-east-1:000000000000:dead'
TOPIC = 'arn:aws:sns:us-east-1:000000000000:news'
CONFIG = {'FunctionArn': FUNCTION, 'DeadLetterConfig': {'TargetArn': QUEUE}}
SETTINGS = {
    'MaximumRetryAttempts': 1,
    'DestinationConfig': {'OnFailure': {'Destination': TOPIC}, 'OnSuccess': {'Destination': TOPIC}},
}
SUCCESS = Attempt(CONFIG, SETTINGS, 42, has_failed=False)
FAILURE = Attempt(CONFIG, SETTINGS, {'errorMessage': 'broken'}, has_failed=True)
THROTTLE = dataclasses.replace(FAILURE, is_throttled=True)


@mock.patch.object(outbox, 'RETRY_SECONDS', 0)
class Storage(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def test_a_queue_gets_its_events_in_order_across_restarts_and_errors(self):
        for body in 'ab':
            Outbox(self.folder).add(Event(QUEUE, body))

        restarted, deliver = Outbox(self.folder), mock.Mock(side_effect=[TimeoutError, None, None, None])
        with self.assertLogs():
            restarted.start(deliver)
            restarted.add(Event(QUEUE, 'c'))
            until_equal(restarted.files, [])
        self.assertEqual([call.args[0].body for call in deliver.call_args_list], list('aabc'))

    def test_a_file_that_cannot_be_read_is_kept_and_stops_the_start(self):
        event = '"target": "a", "body": "b"'
        for text, cause in (
            ('', 'cannot be read'),
            (f'{{{event}, "priority": 1}}', 'Update Riparium'),
            (f'{{{event}, "version": 2}}', 'newer Riparium'),
        ):
            (self.folder / '1.json').write_text(text)
            self.assertRaisesRegex(OSError, f'1.json.*{cause}', Outbox, self.folder)
            self.assertEqual((self.folder / '1.json').read_text(), text)

    def test_an_event_that_cannot_be_saved_is_not_accepted(self):
        (self.folder / 'file').touch()
        self.assertRaises(OSError, Outbox(self.folder / 'file').add, Event(QUEUE, 'a'))


@mock.patch.object(deliveries, 'BACKOFF_SECONDS', 0)
class Delivery(unittest.TestCase):
    def setUp(self):
        self.gateway = mock.Mock(unanswered_calls=0, **{'denial.return_value': ''})
        self.targets = mock.Mock(policy_of=lambda arn: (arn, ''))

    def deliver(self, attempts, **members):
        """Returns the events that follow from one for the function."""
        accepted = []
        self.targets.invoke.side_effect = attempts
        Dispatcher(self.gateway, self.targets, accepted.append).deliver(
            Event(FUNCTION, '{"id": 7}', **members)
        )
        return accepted

    def assert_record(self, event, condition, count):
        context = json.loads(event.body)['requestContext']
        self.assertEqual((context['condition'], context['approximateInvokeCount']), (condition, count))

    def test_a_failure_reaches_both_the_dead_letter_queue_and_the_destination(self):
        letter, record = self.deliver([FAILURE, FAILURE])
        self.assertEqual(
            (letter.target, letter.body, letter.attributes['ErrorMessage']['StringValue']),
            (QUEUE, '{"id": 7}', 'broken'),
        )
        self.assert_record(record, 'RetriesExhausted', 2)

    def test_throttling_uses_up_no_retry(self):
        [record] = self.deliver([THROTTLE, THROTTLE, FAILURE, SUCCESS])
        self.assert_record(record, 'Success', 2)

    def test_a_dropped_recursive_event_reaches_its_destinations_unless_they_form_a_cycle(self):
        dropped = dataclasses.replace(FAILURE, is_recursive=True)
        self.assertEqual([event.target for event in self.deliver([dropped], depth=16)], [QUEUE, TOPIC])
        self.assertEqual([event.target for event in self.deliver([dropped], depth=99)], [QUEUE])

    def test_an_old_event_is_tried_once(self):
        self.assert_record(self.deliver([FAILURE], accepted_at=0)[1], 'EventAgeExceeded', 1)

    def test_a_failure_during_a_stall_keeps_the_event(self):
        def stall(*_):
            self.gateway.unanswered_calls += 1
            return FAILURE

        self.assertRaises(ConnectionError, self.deliver, stall)

    def test_the_message_for_a_deleted_subscriber_is_dead_lettered(self):
        [letter] = self.deliver(MissingTarget, source=TOPIC, dead_letter_queue=QUEUE)
        self.assertEqual((letter.target, letter.source, letter.dead_letter_queue), (QUEUE, TOPIC, ''))

    def test_an_invalid_report_of_failures_fails_the_whole_batch(self):
        for items, failed in (
            (None, ''),
            ([{'itemIdentifier': 'a'}], 'a'),
            ([{'itemIdentifier': 'x'}], 'ab'),
            ([{'id': 'a'}], 'ab'),
            (['a'], 'ab'),
        ):
            self.assertEqual(deliveries.failed_messages({'batchItemFailures': items}, set('ab')), set(failed))
