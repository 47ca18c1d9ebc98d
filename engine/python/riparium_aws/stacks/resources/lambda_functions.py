"""Lambda functions and their parts. Mappings are in event_source_mapping.py."""

import io
import json
import zipfile

from ...functions.node_modules import SOURCES
from ...json_types import Json, JsonObject
from ..resource import Context, Resource, ResourceError, configures, updates

# UpdateFunctionConfiguration keeps a setting that is left out, but a template that drops it means its
# default.
FUNCTION_DEFAULTS = {
    'Description': '',
    'Timeout': 3,
    'MemorySize': 128,
    'Environment': {'Variables': {}},
    'Layers': [],
    'KmsKeyArn': '',
    'VpcConfig': {'SubnetIds': [], 'SecurityGroupIds': []},
    'DeadLetterConfig': {},
    'LoggingConfig': {},
    'TracingConfig': {'Mode': 'PassThrough'},
    'EphemeralStorage': {'Size': 512},
}


class Function(Resource):
    type = 'AWS::Lambda::Function'
    kept_if_removed = ('ImageConfig',)
    service = 'lambda'
    name_property = 'FunctionName'
    tags_property = 'Tags'
    without_effect = (
        'CodeSigningConfigArn',
        'FileSystemConfigs',
        'RuntimeManagementConfig',
        'SnapStart',
    )

    def __init__(self, context: Context, *arguments: Json, **options: Json) -> None:
        super().__init__(context, *arguments, **options)

        # These need a local function of the same name, so the name in the refusal must also be that of the
        # next deployment.
        if self.get('Code.ImageUri') or str(self.get('Runtime')).startswith(('dotnet', 'ruby', 'go')):
            self.properties.setdefault(
                'FunctionName', f'{context.stack_name}-{context.logical_id}'[-self.name_length :]
            )

    def code(self) -> JsonObject:
        if self.get('Code.ZipFile') is None:
            return self['Code']

        # CloudFormation adds its response module only to inline code.
        content = io.BytesIO()
        with zipfile.ZipFile(content, 'w') as archive:
            if self['Runtime'].startswith('python'):
                archive.writestr('index.py', self['Code.ZipFile'])
                archive.write(SOURCES / 'cfnresponse.py', 'cfnresponse.py')
            elif self['Runtime'].startswith('nodejs'):
                archive.writestr('index.js', self['Code.ZipFile'])
                for path in ('cfn-response.js', 'node_modules/cfn-response.js'):
                    archive.write(SOURCES / 'cfn-response.js', path)
            else:
                raise ResourceError('ZipFile needs a Python or Node.js runtime. Upload the code to S3.')
        return {'ZipFile': content.getvalue()}

    def create(self) -> str:
        self.state.attributes['Arn'] = self.send('create_function', Code=self.code())['FunctionArn']
        return self.name

    def find(self) -> str | None:
        return self.call('get_function', FunctionName=self.name)['Configuration']['FunctionName']

    def is_ready(self) -> bool:
        configuration = self.call('get_function', FunctionName=self.id)['Configuration']
        return configuration['State'] != 'Pending' and configuration.get('LastUpdateStatus') != 'InProgress'

    @updates('Role', 'Handler', 'Runtime', 'ImageConfig', *FUNCTION_DEFAULTS)
    def update_configuration(self, old: Resource) -> None:
        dropped = {
            name: default
            for name, default in FUNCTION_DEFAULTS.items()
            if old.get(name) and not self.get(name)
        }
        self.send('update_function_configuration', **dropped)

    @updates('Code', 'Architectures')
    def update_code(self, _old: Resource) -> None:
        self.send('update_function_code', Architectures=self.get('Architectures', ['x86_64']), **self.code())

    @configures('ReservedConcurrentExecutions')
    def set_concurrency(self, _old: Resource) -> None:
        self.send(
            'delete_function_concurrency'
            if self.get('ReservedConcurrentExecutions') is None
            else 'put_function_concurrency'
        )

    @configures('RecursiveLoop')
    def set_recursion(self, _old: Resource) -> None:
        self.send('put_function_recursion_config', RecursiveLoop=self.get('RecursiveLoop', 'Terminate'))

    @updates('Tags')
    def update_tags(self, old: Resource) -> None:
        self.retag(old, Resource=self.state.attributes['Arn'])

    def delete(self) -> None:
        self.call('delete_function', FunctionName=self.id)


class Permission(Resource):
    type = 'AWS::Lambda::Permission'
    service = 'lambda'
    replaced_by = ('*',)

    def create(self) -> str:
        self.send('add_permission', StatementId=self.generate_name())
        return self.generate_name()

    def find(self) -> str | None:
        statements = json.loads(self.send('get_policy')['Policy'])['Statement']
        return next(
            (statement['Sid'] for statement in statements if statement['Sid'] == self.generate_name()), None
        )

    def read_attributes(self) -> JsonObject:
        return {'Id': self.id}

    def delete(self) -> None:
        self.send('remove_permission', StatementId=self.id)


class Version(Resource):
    type = 'AWS::Lambda::Version'
    service = 'lambda'
    replaced_by = ('*',)

    def create(self) -> str:
        # For a function that has not changed, PublishVersion returns the last version.
        existing = self.search(
            'list_versions_by_function', 'Versions[].Version', FunctionName=self['FunctionName']
        )
        version = self.send('publish_version')
        if version['Version'] in existing:
            raise ResourceError(
                f'The function has not changed since version {version["Version"]}. Change it to publish a '
                'new version.'
            )
        return version['FunctionArn']

    def read_attributes(self) -> JsonObject:
        return {'FunctionArn': self.id, 'Version': self.id.rpartition(':')[2]}

    def delete(self) -> None:
        self.send('delete_function', Qualifier=self.id.rpartition(':')[2])


class Alias(Resource):
    type = 'AWS::Lambda::Alias'
    service = 'lambda'
    without_effect = ('ProvisionedConcurrencyConfig', 'RoutingConfig')

    def create(self) -> str:
        return self.send('create_alias')['AliasArn']

    def find(self) -> str | None:
        return self.send('get_alias')['AliasArn']

    @updates('FunctionVersion', 'Description')
    def update(self, _old: Resource) -> None:
        self.send('update_alias', Description=self.get('Description', ''))

    def read_attributes(self) -> JsonObject:
        return {'AliasArn': self.id}

    def delete(self) -> None:
        self.send('delete_alias')


class LayerVersion(Resource):
    type = 'AWS::Lambda::LayerVersion'
    service = 'lambda'
    replaced_by = ('*',)
    has_unique_id = True

    def create(self) -> str:
        return self.send('publish_layer_version', LayerName=self.get('LayerName', self.context.logical_id))[
            'LayerVersionArn'
        ]

    def read_attributes(self) -> JsonObject:
        return {'LayerVersionArn': self.id}

    def delete(self) -> None:
        *_, name, number = self.id.split(':')
        self.call('delete_layer_version', LayerName=name, VersionNumber=number)


class EventInvokeConfig(Resource):
    type = 'AWS::Lambda::EventInvokeConfig'
    service = 'lambda'

    def create(self) -> str:
        self.send('put_function_event_invoke_config')
        return f'{self["FunctionName"]}|{self["Qualifier"]}'

    def find(self) -> str | None:
        self.send('get_function_event_invoke_config')
        return f'{self["FunctionName"]}|{self["Qualifier"]}'

    @updates('DestinationConfig', 'MaximumEventAgeInSeconds', 'MaximumRetryAttempts')
    def update(self, _old: Resource) -> None:
        self.create()

    def delete(self) -> None:
        self.send('delete_function_event_invoke_config')
