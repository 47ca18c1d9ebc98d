"""AWS::Logs::*. Source: the CloudFormation Template Reference."""

from ...json_types import JsonObject
from ..resource import Resource, configures, updates


class LogGroup(Resource):
    type = 'AWS::Logs::LogGroup'
    service = 'logs'
    name_property = 'LogGroupName'
    name_length = 512
    tags_property = 'Tags'
    without_effect = (
        'DataProtectionPolicy',
        'FieldIndexPolicies',
        'ResourcePolicyDocument',
        'BearerTokenAuthenticationEnabled',
    )

    def create(self) -> str:
        self.send('create_log_group')
        return self.name

    def find(self) -> str | None:
        return self.find_by_name(
            'describe_log_groups', 'logGroups[].[logGroupName, logGroupName]', logGroupNamePrefix=self.name
        )

    def read_attributes(self) -> JsonObject:
        return {'Arn': self.arn('logs', f'log-group:{self.name}:*')}

    @configures('RetentionInDays')
    def set_retention(self, old: Resource) -> None:
        self.send('put_retention_policy' if self.get('RetentionInDays') else 'delete_retention_policy')

    @updates('KmsKeyId')
    def update_key(self, old: Resource) -> None:
        self.send('associate_kms_key' if self.get('KmsKeyId') else 'disassociate_kms_key')

    @updates('DeletionProtectionEnabled')
    def update_protection(self, old: Resource) -> None:
        self.call(
            'put_log_group_deletion_protection',
            logGroupIdentifier=self.name,
            deletionProtectionEnabled=self.flag('DeletionProtectionEnabled'),
        )

    @updates('Tags')
    def update_tags(self, old: Resource) -> None:
        self.retag(old, resourceArn=self.arn('logs', f'log-group:{self.name}'))

    def delete(self) -> None:
        self.send('delete_log_group')


class LogStream(Resource):
    type = 'AWS::Logs::LogStream'
    service = 'logs'
    name_property = 'LogStreamName'
    replaced_by = ('*',)

    def create(self) -> str:
        self.send('create_log_stream')
        return self.name

    def find(self) -> str | None:
        return self.find_by_name(
            'describe_log_streams',
            'logStreams[].[logStreamName, logStreamName]',
            logGroupName=self['LogGroupName'],
            logStreamNamePrefix=self.name,
        )

    def delete(self) -> None:
        self.send('delete_log_stream')
