"""Queues and their policies."""

from collections.abc import Iterable

from ...json_types import JsonObject
from ..resource import Resource, configures, ignoring_not_found, updates

QUEUE_DEFAULTS = {
    'DelaySeconds': 0,
    'MaximumMessageSize': 1048576,
    'MessageRetentionPeriod': 345600,
    'VisibilityTimeout': 30,
    'ReceiveMessageWaitTimeSeconds': 0,
    'RedrivePolicy': '',
    'RedriveAllowPolicy': '',
    'ContentBasedDeduplication': False,
    'DeduplicationScope': 'queue',
    'FifoThroughputLimit': 'perQueue',
}


class Queue(Resource):
    type = 'AWS::SQS::Queue'
    service = 'sqs'
    name_property = 'QueueName'
    name_length = 75
    tags_property = 'Tags'
    without_effect = ('KmsMasterKeyId', 'KmsDataKeyReusePeriodSeconds', 'SqsManagedSseEnabled')

    def generate_name(self) -> str:
        return super().generate_name() + ('.fifo' if self.flag('FifoQueue') else '')

    def create(self) -> str:
        return self.send('create_queue', Attributes=self.pick('FifoQueue', *QUEUE_DEFAULTS))['QueueUrl']

    def find(self) -> str | None:
        return self.send('get_queue_url')['QueueUrl']

    @updates(*QUEUE_DEFAULTS)
    def update_attributes(self, old: Resource) -> None:
        self.call(
            'set_queue_attributes', QueueUrl=self.id, Attributes=self.changed_values(old, QUEUE_DEFAULTS)
        )

    @updates('Tags')
    def update_tags(self, old: Resource) -> None:
        self.retag(old, 'tag_queue', 'untag_queue', QueueUrl=self.id)

    def read_attributes(self) -> JsonObject:
        return {'Arn': self.arn('sqs', self.name), 'QueueName': self.name, 'QueueUrl': self.id}

    def delete(self) -> None:
        self.call('delete_queue', QueueUrl=self.id)


class QueuePolicy(Resource):
    type = 'AWS::SQS::QueuePolicy'
    service = 'sqs'
    is_attachment = True

    def create(self) -> str:
        return self.generate_name()

    @configures('Queues', 'PolicyDocument')
    def attach(self, old: Resource) -> None:
        for queue in self['Queues']:
            self.call('set_queue_attributes', QueueUrl=queue, Attributes={'Policy': self['PolicyDocument']})
        self.detach(old.missing_from(self, 'Queues'))

    def detach(self, queues: Iterable[str]) -> None:
        for queue in queues:
            with ignoring_not_found():
                self.call('set_queue_attributes', QueueUrl=queue, Attributes={'Policy': ''})

    def delete(self) -> None:
        self.detach(self.get('Queues', []))
