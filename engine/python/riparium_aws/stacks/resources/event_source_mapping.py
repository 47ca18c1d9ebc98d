"""AWS::Lambda::EventSourceMapping, for Kafka and for the emulator's sources. Source: the CloudFormation
Template Reference."""

from ...json_types import JsonObject
from ..resource import Resource, updates

# UpdateEventSourceMapping keeps a setting that it is not given, so a removed one is sent with its default.
DEFAULTS = {
    'Enabled': True,
    'BatchSize': 100,
    'MaximumBatchingWindowInSeconds': 0,
    'MaximumRetryAttempts': -1,
    'MaximumRecordAgeInSeconds': -1,
    'BisectBatchOnFunctionError': False,
    'ParallelizationFactor': 1,
    'TumblingWindowInSeconds': 0,
    'KmsKeyArn': '',
    'FunctionResponseTypes': [],
    'SourceAccessConfigurations': [],
    'FilterCriteria': {},
    'DestinationConfig': {},
    'ScalingConfig': {},
    'ProvisionedPollerConfig': {},
    'MetricsConfig': {'Metrics': []},
    'LoggingConfig': {},
}
SQS_DEFAULTS = DEFAULTS | {'BatchSize': 10}
KAFKA_CONFIGS = ('AmazonManagedKafkaEventSourceConfig', 'SelfManagedKafkaEventSourceConfig')


class EventSourceMapping(Resource):
    type = 'AWS::Lambda::EventSourceMapping'
    service = 'lambda'
    tags_property = 'Tags'
    rejects_duplicates = True
    has_unique_id = True

    @property
    def source(self) -> JsonObject:
        servers = self.get('SelfManagedEventSource.Endpoints.KafkaBootstrapServers')
        return {
            'EventSourceArn': self.get('EventSourceArn'),
            'Topics': self.get('Topics') or None,
            'SelfManagedEventSource': {'Endpoints': {'KAFKA_BOOTSTRAP_SERVERS': servers}}
            if servers
            else None,
        }

    def create(self) -> str:
        return self.send('create_event_source_mapping', **self.source)['UUID']

    def find(self) -> str | None:
        mappings = self.search(
            'list_event_source_mappings', 'EventSourceMappings', FunctionName=self['FunctionName']
        )
        return next(
            (
                mapping['UUID']
                for mapping in mappings
                if {key: mapping.get(key) or None for key in self.source} == self.source
            ),
            None,
        )

    def is_ready(self) -> bool:
        return self.call('get_event_source_mapping', UUID=self.id)['State'] in ('Enabled', 'Disabled')

    def read_attributes(self) -> JsonObject:
        return {'Id': self.id, 'EventSourceMappingArn': self.arn('lambda', f'event-source-mapping:{self.id}')}

    @updates('FunctionName', *DEFAULTS, *(f'{config}.SchemaRegistryConfig' for config in KAFKA_CONFIGS))
    def update(self, old: Resource) -> None:
        def is_removed(path: str) -> bool:
            return old.get(path) is not None and self.get(path) is None

        defaults = SQS_DEFAULTS if ':sqs:' in self.get('EventSourceArn', '') else DEFAULTS
        resets = {key: value for key, value in defaults.items() if is_removed(key)}
        resets |= {
            config: {'SchemaRegistryConfig': {}}
            for config in KAFKA_CONFIGS
            if is_removed(f'{config}.SchemaRegistryConfig')
        }

        self.send('update_event_source_mapping', UUID=self.id, **resets)

    @updates('Tags')
    def update_tags(self, old: Resource) -> None:
        self.retag(old, Resource=self.read_attributes()['EventSourceMappingArn'])

    def delete(self) -> None:
        self.call('delete_event_source_mapping', UUID=self.id)
