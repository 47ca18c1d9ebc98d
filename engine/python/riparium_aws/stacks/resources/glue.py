"""The AWS::Glue::* types of the Schema Registry. Source: the CloudFormation Template Reference."""

from ...json_types import JsonObject
from ..resource import Resource, ResourceError, configures, updates


class GlueResource(Resource):
    service = 'glue'
    name_property = 'Name'
    tags_property = 'Tags'

    def read_attributes(self) -> JsonObject:
        return {'Arn': self.id}

    @updates('Tags')
    def update_tags(self, old: Resource) -> None:
        self.retag(old, keys='TagsToRemove', tags='TagsToAdd', ResourceArn=self.id)


class Registry(GlueResource):
    type = 'AWS::Glue::Registry'

    def create(self) -> str:
        return self.send('create_registry', RegistryName=self.name)['RegistryArn']

    def describe(self) -> JsonObject:
        return self.call('get_registry', RegistryId={'RegistryName': self.name})

    def find(self) -> str | None:
        return self.describe()['RegistryArn']

    @updates('Description')
    def update_description(self, old: Resource) -> None:
        self.call(
            'update_registry', RegistryId={'RegistryArn': self.id}, Description=self.get('Description', '')
        )

    def delete(self) -> None:
        self.call('delete_registry', RegistryId={'RegistryArn': self.id})


class Schema(GlueResource):
    type = 'AWS::Glue::Schema'
    kept_if_removed = ('CheckpointVersion',)
    replaced_by = ('*',)

    @property
    def registry(self) -> str:
        return self.get('Registry.Name') or self.get('Registry.Arn', '').rpartition('/')[2]

    def create(self) -> str:
        schema = self.send(
            'create_schema',
            SchemaName=self.name,
            RegistryId={'RegistryName': self.registry} if self.registry else None,
        )
        self.state.attributes['InitialSchemaVersionId'] = schema.get('SchemaVersionId', '')
        return schema['SchemaArn']

    def describe(self) -> JsonObject:
        return self.call(
            'get_schema',
            SchemaId={'SchemaName': self.name, 'RegistryName': self.registry or 'default-registry'},
        )

    def find(self) -> str | None:
        return self.describe()['SchemaArn']

    @updates('Description')
    def update_description(self, old: Resource) -> None:
        self.call('update_schema', SchemaId={'SchemaArn': self.id}, Description=self.get('Description', ''))

    @updates('Compatibility')
    def update_compatibility(self, old: Resource) -> None:
        self.set_checkpoint(old)

    @configures('CheckpointVersion')
    def set_checkpoint(self, old: Resource) -> None:
        if self.flag('CheckpointVersion.IsLatest'):
            version = {'LatestVersion': True}
        else:
            version = {
                'VersionNumber': self.get('CheckpointVersion.VersionNumber')
                or self.describe()['SchemaCheckpoint']
            }
        self.call(
            'update_schema',
            SchemaId={'SchemaArn': self.id},
            Compatibility=self['Compatibility'],
            SchemaVersionNumber=version,
        )

    def delete(self) -> None:
        self.call('delete_schema', SchemaId={'SchemaArn': self.id})


class SchemaVersion(Resource):
    type = 'AWS::Glue::SchemaVersion'
    service = 'glue'
    replaced_by = ('*',)
    renamed = {'Schema': 'SchemaId'}

    def create(self) -> str:
        return self.send('register_schema_version')['SchemaVersionId']

    def find(self) -> str | None:
        return self.send('get_schema_by_definition')['SchemaVersionId']

    def is_ready(self) -> bool:
        status = self.call('get_schema_version', SchemaVersionId=self.id)['Status']
        if status == 'FAILURE':
            raise ResourceError(
                'The definition is not compatible with the earlier versions. Change it, or the '
                'Compatibility of the schema.'
            )
        return status == 'AVAILABLE'

    def read_attributes(self) -> JsonObject:
        return {'VersionId': self.id}

    def delete(self) -> None:
        number = self.call('get_schema_version', SchemaVersionId=self.id)['VersionNumber']
        if number == self.send('get_schema')['SchemaCheckpoint']:
            self.context.warn(
                f'Version {number} is the checkpoint of its schema, so it stays until the schema is deleted.'
            )
        elif errors := self.send('delete_schema_versions', Versions=number).get('SchemaVersionErrors'):
            raise ResourceError(errors[0]['ErrorDetails']['ErrorMessage'])


class SchemaVersionMetadata(Resource):
    type = 'AWS::Glue::SchemaVersionMetadata'
    service = 'glue'
    replaced_by = ('*',)

    @property
    def pair(self) -> JsonObject:
        return {'MetadataKey': self['Key'], 'MetadataValue': self['Value']}

    def create(self) -> str:
        self.send('put_schema_version_metadata', MetadataKeyValue=self.pair)
        return self.created_id()

    def find(self) -> str | None:
        exists = self.send('query_schema_version_metadata', MetadataList=[self.pair]).get('MetadataInfoMap')
        return f'{self["SchemaVersionId"]}|{self["Key"]}|{self["Value"]}' if exists else None

    def delete(self) -> None:
        self.send('remove_schema_version_metadata', MetadataKeyValue=self.pair)
