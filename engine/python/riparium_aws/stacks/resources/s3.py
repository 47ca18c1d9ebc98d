"""Buckets and their policies."""

from botocore import xform_name

from ...json_types import Json, JsonObject
from ..resource import Ownership, Resource, configures, updates


class Bucket(Resource):
    type = 'AWS::S3::Bucket'
    service = 's3'
    name_property = 'BucketName'
    name_length = 63
    tags_property = 'Tags'
    renamed = {
        'ServerSideEncryptionByDefault': 'ApplyServerSideEncryptionByDefault',
        'S3Key': 'Key',
        'Rules': 'FilterRules',
        'Function': 'LambdaFunctionArn',
        'Queue': 'QueueArn',
        'Topic': 'TopicArn',
        'LambdaConfigurations': 'LambdaFunctionConfigurations',
    }
    without_effect = (
        'AccelerateConfiguration',
        'AnalyticsConfigurations',
        'CorsConfiguration',
        'IntelligentTieringConfigurations',
        'InventoryConfigurations',
        'LifecycleConfiguration',
        'LoggingConfiguration',
        'MetricsConfigurations',
        'WebsiteConfiguration',
    )

    def generate_name(self) -> str:
        return super().generate_name().lower()

    def create(self) -> str:
        location = None if self.context.region == 'us-east-1' else {'LocationConstraint': self.context.region}
        self.call('create_bucket', Bucket=self.name, CreateBucketConfiguration=location)
        return self.name

    def find(self) -> str | None:
        self.call('head_bucket', Bucket=self.name)
        return self.name

    def put_or_delete(self, setting: str, **configuration: Json) -> None:
        if all(configuration.values()):
            self.call(f'put_{setting}', Bucket=self.id, **configuration)
        else:
            self.call(f'delete_{setting}', Bucket=self.id)

    @configures('Tags')
    def set_tags(self, _old: Resource) -> None:
        self.put_or_delete('bucket_tagging', Tagging=self.tags and {'TagSet': self.tags})

    @configures('VersioningConfiguration')
    def set_versioning(self, _old: Resource) -> None:
        self.call(
            'put_bucket_versioning',
            Bucket=self.id,
            VersioningConfiguration=self.get('VersioningConfiguration', {'Status': 'Suspended'}),
        )

    @configures('BucketEncryption')
    def set_encryption(self, _old: Resource) -> None:
        rules = self.get('BucketEncryption.ServerSideEncryptionConfiguration')
        self.put_or_delete('bucket_encryption', ServerSideEncryptionConfiguration=rules and {'Rules': rules})

    @configures('PublicAccessBlockConfiguration')
    def set_public_access_block(self, _old: Resource) -> None:
        self.put_or_delete(
            'public_access_block', PublicAccessBlockConfiguration=self.get('PublicAccessBlockConfiguration')
        )

    @configures('OwnershipControls')
    def set_ownership(self, _old: Resource) -> None:
        self.put_or_delete('bucket_ownership_controls', OwnershipControls=self.get('OwnershipControls'))

    @configures('AccessControl')
    def set_acl(self, _old: Resource) -> None:
        self.call('put_bucket_acl', Bucket=self.id, ACL=xform_name(self.get('AccessControl', 'Private'), '-'))

    @configures('NotificationConfiguration')
    def set_notifications(self, _old: Resource) -> None:
        def with_event_list(target: JsonObject) -> JsonObject:
            return {name: value for name, value in target.items() if name != 'Event'} | {
                'Events': [target['Event']]
            }

        configuration: JsonObject = {
            kind: [with_event_list(target) for target in self.get(f'NotificationConfiguration.{kind}', [])]
            for kind in ('LambdaConfigurations', 'QueueConfigurations', 'TopicConfigurations')
        }
        if self.flag('NotificationConfiguration.EventBridgeConfiguration.EventBridgeEnabled'):
            configuration['EventBridgeConfiguration'] = {}
        self.call(
            'put_bucket_notification_configuration', Bucket=self.id, NotificationConfiguration=configuration
        )

    def read_attributes(self) -> JsonObject:
        region = self.context.region
        return {
            'Arn': f'arn:aws:s3:::{self.id}',
            'DomainName': f'{self.id}.s3.amazonaws.com',
            'RegionalDomainName': f'{self.id}.s3.{region}.amazonaws.com',
            'DualStackDomainName': f'{self.id}.s3.dualstack.{region}.amazonaws.com',
            'WebsiteURL': f'http://{self.id}.s3-website.invalid',
        }

    def delete(self) -> None:
        self.call('delete_bucket', Bucket=self.id)


class BucketPolicy(Resource):
    type = 'AWS::S3::BucketPolicy'
    service = 's3'
    renamed = {'PolicyDocument': 'Policy'}

    def create(self) -> str:
        self.send('put_bucket_policy')
        return self['Bucket']

    def find(self) -> str | None:
        self.send('get_bucket_policy')
        return self['Bucket']

    @updates('PolicyDocument')
    def update_document(self, _old: Resource) -> None:
        self.create()

    def delete(self) -> None:
        self.send('delete_bucket_policy')


class AutoDeleteObjects(Resource):
    """Stands in for CDK's provider, whose role has its rights only from the bucket's policy. The gateway does
    not evaluate that."""

    type = 'Custom::S3AutoDeleteObjects'
    service = 's3'
    replaced_by = ('BucketName',)

    def create(self) -> str:
        self._used.update(self.properties)
        return self['BucketName']

    def recover(self) -> Ownership:
        """The stack deletes the bucket only after this resource, so the name cannot have been reused."""
        return Ownership.OWN if self.id else Ownership.ABSENT

    def delete(self) -> None:
        # CDK removes the tag when the option is turned off, and the objects must then stay.
        if {'Key': 'aws-cdk:auto-delete-objects', 'Value': 'true'} not in self.client.get_bucket_tagging(
            Bucket=self.id
        )['TagSet']:
            return

        versions = self.search(
            'list_object_versions',
            '[Versions, DeleteMarkers][].{Key: Key, VersionId: VersionId}',
            Bucket=self.id,
        )
        for first in range(0, len(versions), 1000):
            self.client.delete_objects(Bucket=self.id, Delete={'Objects': versions[first : first + 1000]})
