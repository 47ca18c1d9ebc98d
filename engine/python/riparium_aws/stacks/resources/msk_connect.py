"""AWS::KafkaConnect::*. Source: the CloudFormation Template Reference."""

from ...json_types import Json, JsonObject
from ..resource import Resource, ResourceError, updates
from .msk import MskResource


class ConnectResource(MskResource):
    service = 'kafkaconnect'
    name_property = 'Name'
    replaced_by = ('*',)


class CustomPlugin(ConnectResource):
    type = 'AWS::KafkaConnect::CustomPlugin'

    def create(self) -> str:
        return self.send('create_custom_plugin')['customPluginArn']

    def find(self) -> str | None:
        return self.find_by_name('list_custom_plugins', 'customPlugins[].[name, customPluginArn]')

    def describe(self) -> JsonObject:
        return self.call('describe_custom_plugin', customPluginArn=self.id)

    def is_ready(self) -> bool:
        plugin = self.describe()
        return self.has_reached(
            'ACTIVE', plugin['customPluginState'], plugin.get('stateDescription', {}).get('message')
        )

    def read_attributes(self) -> JsonObject:
        latest = self.describe()['latestRevision']
        return {
            'CustomPluginArn': self.id,
            'Revision': latest['revision'],
            'FileDescription.FileMd5': latest['fileDescription']['fileMd5'],
            'FileDescription.FileSize': latest['fileDescription']['fileSize'],
        }

    def delete(self) -> None:
        self.call('delete_custom_plugin', customPluginArn=self.id)
        self.wait_until(self.is_deleted, 'finish deleting')


class WorkerConfiguration(ConnectResource):
    type = 'AWS::KafkaConnect::WorkerConfiguration'

    def create(self) -> str:
        return self.send('create_worker_configuration')['workerConfigurationArn']

    def find(self) -> str | None:
        return self.find_by_name(
            'list_worker_configurations', 'workerConfigurations[].[name, workerConfigurationArn]'
        )

    def describe(self) -> JsonObject:
        return self.call('describe_worker_configuration', workerConfigurationArn=self.id)

    def read_attributes(self) -> JsonObject:
        return {'WorkerConfigurationArn': self.id, 'Revision': self.describe()['latestRevision']['revision']}

    def delete(self) -> None:
        self.call('delete_worker_configuration', workerConfigurationArn=self.id)


class Connector(ConnectResource):
    type = 'AWS::KafkaConnect::Connector'
    name_property = 'ConnectorName'

    @property
    def capacity(self) -> JsonObject:
        """McuCount is optional only in templates."""
        return {mode: {'McuCount': 1} | settings for mode, settings in self['Capacity'].items()}

    def create(self) -> str:
        return self.send('create_connector', capacity=self.capacity)['connectorArn']

    def find(self) -> str | None:
        return self.find_by_name('list_connectors', 'connectors[].[connectorName, connectorArn]')

    def describe(self) -> JsonObject:
        return self.call('describe_connector', connectorArn=self.id)

    def is_ready(self) -> bool:
        connector = self.describe()
        state = connector['connectorState']
        return state == 'PAUSED' or self.has_reached(
            'RUNNING', state, connector.get('stateDescription', {}).get('message')
        )

    def read_attributes(self) -> JsonObject:
        return {'ConnectorArn': self.id}

    @updates('Capacity')
    def update_capacity(self, old: Resource) -> None:
        self.run(capacity=self.capacity)

    @updates('ConnectorConfiguration')
    def update_configuration(self, old: Resource) -> None:
        self.run(connectorConfiguration=self['ConnectorConfiguration'])

    def delete(self) -> None:
        self.call('delete_connector', connectorArn=self.id)
        self.wait_until(self.is_deleted, 'finish deleting')

    def run(self, **change: Json) -> None:
        """Waits for the operation, because a connector is also RUNNING after MSK Connect has rolled the
        change back."""
        arn = self.call(
            'update_connector',
            connectorArn=self.id,
            currentVersion=self.describe()['currentVersion'],
            **change,
        )['connectorOperationArn']

        def describe() -> JsonObject:
            return self.call('describe_connector_operation', connectorOperationArn=arn)

        self.wait_until(
            lambda: describe()['connectorOperationState'].endswith(('COMPLETE', 'FAILED')),
            'finish its update',
        )

        operation = describe()
        if operation['connectorOperationState'] != 'UPDATE_COMPLETE':
            raise ResourceError(
                f'The update of {self.name} failed. {operation.get("errorInfo", {}).get("message", "")}'
            )
