"""AWS::ApplicationAutoScaling::*, for the storage of brokers. Source: the CloudFormation Template
Reference."""

from ...json_types import Json, JsonObject
from ..resource import Context, Resource, updates
from . import placeholder

TARGET_KEYS = (
    'ResourceId',
    'ScalableDimension',
    'ServiceNamespace',
)  # Joined by "|", they are the target's physical ID.
NOT_SUSPENDED = dict.fromkeys(
    ('DynamicScalingInSuspended', 'DynamicScalingOutSuspended', 'ScheduledScalingSuspended'), False
)


class ScalingResource(Resource):
    service = 'application-autoscaling'

    def __new__(cls, context: Context, properties: JsonObject, *arguments: Json, **options: Json) -> Json:
        """The scaling of another service, such as ECS, is a placeholder."""
        target = (properties or {}).get('ScalingTargetId') or (properties or {}).get('ServiceNamespace')
        if isinstance(target, str) and target.rpartition('|')[2] != 'kafka':
            return placeholder.handler_for(cls.type)(context, properties, *arguments, **options)
        return super().__new__(cls)


class ScalableTarget(ScalingResource):
    type = 'AWS::ApplicationAutoScaling::ScalableTarget'
    kept_if_removed = ('RoleARN',)
    tags_property = 'Tags'
    without_effect = ('ScheduledActions',)

    def create(self) -> str:
        self.send('register_scalable_target')
        return self.created_id()

    def targets(self) -> list[JsonObject]:
        return self.send('describe_scalable_targets', ResourceIds=[self['ResourceId']])['ScalableTargets']

    def find(self) -> str | None:
        return '|'.join(self[key] for key in TARGET_KEYS) if self.targets() else None

    def read_attributes(self) -> JsonObject:
        return {'Id': self.id}

    @updates('MinCapacity', 'MaxCapacity', 'RoleARN', 'SuspendedState')
    def update(self, old: Resource) -> None:
        self.send(
            'register_scalable_target',
            SuspendedState=NOT_SUSPENDED | self.get('SuspendedState', {}),
            Tags=None,
        )

    @updates('Tags')
    def update_tags(self, old: Resource) -> None:
        self.retag(old, ResourceARN=self.targets()[0]['ScalableTargetARN'])

    def delete(self) -> None:
        self.send('deregister_scalable_target')


class ScalingPolicy(ScalingResource):
    type = 'AWS::ApplicationAutoScaling::ScalingPolicy'
    name_property = 'PolicyName'

    @property
    def target(self) -> JsonObject:
        return (
            dict(zip(TARGET_KEYS, self['ScalingTargetId'].split('|'))) if self.get('ScalingTargetId') else {}
        )

    def create(self) -> str:
        return self.send('put_scaling_policy', **self.target)['PolicyARN']

    def find(self) -> str | None:
        policies = self.send('describe_scaling_policies', PolicyNames=[self.name], **self.target)[
            'ScalingPolicies'
        ]
        return policies[0]['PolicyARN'] if policies else None

    def read_attributes(self) -> JsonObject:
        return {'Arn': self.id}

    @updates('PolicyType', 'TargetTrackingScalingPolicyConfiguration')
    def update(self, old: Resource) -> None:
        self.create()

    def delete(self) -> None:
        self.send('delete_scaling_policy', **self.target)
