"""AWS::KMS::*. Source: the CloudFormation Template Reference."""

from ...json_types import Json, JsonObject
from ..resource import TOKEN_TAG, Resource, configures, updates


class Key(Resource):
    type = 'AWS::KMS::Key'
    service = 'kms'
    tags_property = 'Tags'
    renamed = {'KeyPolicy': 'Policy'}
    is_found_by_token = True

    def create(self) -> str:
        return self.send('create_key', Tags=self.tags | {TOKEN_TAG: self.state.token})['KeyMetadata']['KeyId']

    def find(self) -> str | None:
        keys = self.search('list_keys', 'Keys[].KeyId')
        return next(
            (
                key
                for key in keys
                if self.state.token in self.search('list_resource_tags', 'Tags[].TagValue', KeyId=key)
            ),
            None,
        )

    def read_attributes(self) -> JsonObject:
        return {'Arn': self.arn('kms', f'key/{self.id}'), 'KeyId': self.id}

    @updates('Description')
    def update_description(self, old: Resource) -> None:
        self.call('update_key_description', KeyId=self.id, Description=self.get('Description', ''))

    @updates('KeyPolicy', 'BypassPolicyLockoutSafetyCheck')
    def update_policy(self, old: Resource) -> None:
        root = f'arn:aws:iam::{self.context.account}:root'
        default = {
            'Version': '2012-10-17',
            'Statement': [
                {'Effect': 'Allow', 'Principal': {'AWS': root}, 'Action': 'kms:*', 'Resource': '*'}
            ],
        }
        self.send('put_key_policy', KeyId=self.id, Policy=self.get('KeyPolicy', default))

    @configures('Enabled', 'EnableKeyRotation', 'RotationPeriodInDays')
    def set_state(self, old: Resource) -> None:
        """Rotation can change only while the key is enabled."""
        if self.flag('Enabled', True) and not old.flag('Enabled', True):
            self.call('enable_key', KeyId=self.id)

        def rotation(key: Resource) -> Json:
            return key.flag('EnableKeyRotation') and key.get('RotationPeriodInDays', 365)

        if rotation(self) != rotation(old):
            self.send('enable_key_rotation' if rotation(self) else 'disable_key_rotation', KeyId=self.id)

        if not self.flag('Enabled', True):
            self.call('disable_key', KeyId=self.id)

    @configures('PendingWindowInDays')
    def set_pending_window(self, old: Resource) -> None:
        """delete() sends it."""

    @updates('Tags')
    def update_tags(self, old: Resource) -> None:
        self.retag(old, KeyId=self.id)

    def delete(self) -> None:
        if self.call('describe_key', KeyId=self.id)['KeyMetadata']['KeyState'] != 'PendingDeletion':
            self.send('schedule_key_deletion', KeyId=self.id)


class Alias(Resource):
    type = 'AWS::KMS::Alias'
    service = 'kms'
    name_property = 'AliasName'

    def create(self) -> str:
        self.send('create_alias')
        return self.name

    def find(self) -> str | None:
        return self.find_by_name(
            'list_aliases', 'Aliases[].[AliasName, AliasName]', KeyId=self['TargetKeyId']
        )

    @updates('TargetKeyId')
    def update_target(self, old: Resource) -> None:
        self.send('update_alias')

    def delete(self) -> None:
        self.send('delete_alias')
