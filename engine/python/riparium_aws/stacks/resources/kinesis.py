"""Kinesis data streams."""

from ...json_types import JsonObject
from ..resource import Resource, configures


class Stream(Resource):
    type = 'AWS::Kinesis::Stream'
    service = 'kinesis'
    name_property = 'Name'
    name_length = 128
    tags_property = 'Tags'
    without_effect = ('StreamEncryption', 'DesiredShardLevelMetrics')

    def create(self) -> str:
        self.send('create_stream', StreamName=self.name, Tags=None)
        return self.name

    def summary(self) -> JsonObject:
        return self.call('describe_stream_summary', StreamName=self.name)['StreamDescriptionSummary']

    def find(self) -> str | None:
        return self.summary()['StreamName']

    @configures('RetentionPeriodHours')
    def set_retention(self, _old: Resource) -> None:
        hours, current = int(self.get('RetentionPeriodHours', 24)), self.summary()['RetentionPeriodHours']
        if hours != current:
            direction = 'increase' if hours > current else 'decrease'
            self.call(f'{direction}_stream_retention_period', StreamName=self.id, RetentionPeriodHours=hours)

    @configures('Tags')
    def set_tags(self, old: Resource) -> None:
        self.retag(old, 'add_tags_to_stream', 'remove_tags_from_stream', StreamName=self.id)

    def read_attributes(self) -> JsonObject:
        return {'Arn': self.arn('kinesis', f'stream/{self.id}')}

    def delete(self) -> None:
        self.call('delete_stream', StreamName=self.id)
