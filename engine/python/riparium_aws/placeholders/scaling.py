"""Stores the scalable targets and policies of ECS, DynamoDB and other services, which MiniStack lacks.
Nothing is scaled.

The gateway serves those of MSK. Source: the Application Auto Scaling API Reference.
"""

import time
import uuid
from collections.abc import Callable

from riparium_aws.json_types import JsonObject

from . import NotFound

SERVICE = 'application-autoscaling'
TARGET_KEYS = ('ResourceId', 'ScalableDimension', 'ServiceNamespace')


def target_id(request: JsonObject) -> str:
    return '|'.join(request[key] for key in TARGET_KEYS)


def policy_id(request: JsonObject) -> str:
    return f'{target_id(request)}|{request["PolicyName"]}'


def stored(table: JsonObject, key: str) -> JsonObject:
    if key not in table:
        raise NotFound('ObjectNotFoundException', f'The scalable target or policy {key} does not exist.', 400)
    return table[key]


def selected(table: JsonObject, request: JsonObject, name_key: str) -> list[JsonObject]:
    """Applies the filters of a Describe request, which may list the wanted values of `name_key`."""
    names = request.get(name_key + 's')
    matches = [
        item
        for item in table.values()
        if all(request.get(key, item[key]) == item[key] for key in TARGET_KEYS)
    ]
    return [item for item in matches if not names or item[name_key] in names]


class Scaling:
    TABLES = ('targets', 'policies', 'tags')

    def __init__(
        self, arn: Callable[[str, str], str], targets: JsonObject, policies: JsonObject, tags: JsonObject
    ) -> None:
        self.arn = arn
        self.targets, self.policies, self.tags = targets, policies, tags
        self.operations: dict[str, Callable[[JsonObject], JsonObject | None]] = {
            'RegisterScalableTarget': self.register_target,
            'DeregisterScalableTarget': self.deregister_target,
            'DescribeScalableTargets': lambda request: {
                'ScalableTargets': selected(self.targets, request, 'ResourceId')
            },
            'PutScalingPolicy': self.put_policy,
            'DeleteScalingPolicy': self.delete_policy,
            'DescribeScalingPolicies': lambda request: {
                'ScalingPolicies': selected(self.policies, request, 'PolicyName')
            },
            'ListTagsForResource': lambda request: {'Tags': self.tags_of(request)},
            'TagResource': lambda request: self.tags_of(request).update(request['Tags']),
            'UntagResource': self.untag,
        }

    def handle(self, operation: str, request: JsonObject) -> JsonObject:
        return self.operations[operation](request) or {}

    def register_target(self, request: JsonObject) -> JsonObject:
        new = {
            'ScalableTargetARN': self.arn(SERVICE, f'scalable-target/{uuid.uuid4().hex}'),
            'CreationTime': time.time(),
            'RoleARN': self.arn('iam', 'role/AWSServiceRoleForApplicationAutoScaling'),
        }
        target = self.targets.setdefault(target_id(request), new)

        self.tags.setdefault(target['ScalableTargetARN'], {}).update(request.pop('Tags', {}))
        target.update(request)
        return {'ScalableTargetARN': target['ScalableTargetARN']}

    def deregister_target(self, request: JsonObject) -> None:
        target = stored(self.targets, target_id(request))
        for policy in selected(self.policies, target, 'PolicyName'):
            self.delete_policy(policy)
        del self.tags[target['ScalableTargetARN']], self.targets[target_id(request)]

    def put_policy(self, request: JsonObject) -> JsonObject:
        stored(self.targets, target_id(request))
        new = {
            'PolicyARN': self.arn(
                'autoscaling', f'scalingPolicy:{uuid.uuid4()}:policyName/{request["PolicyName"]}'
            ),
            'CreationTime': time.time(),
        }
        old = self.policies.get(policy_id(request), new)

        self.policies[policy_id(request)] = request | {key: old[key] for key in new}
        return {'PolicyARN': old['PolicyARN']}

    def delete_policy(self, request: JsonObject) -> None:
        stored(self.policies, policy_id(request))
        del self.policies[policy_id(request)]

    def tags_of(self, request: JsonObject) -> JsonObject:
        if request['ResourceARN'] not in self.tags:
            raise NotFound(
                'ResourceNotFoundException',
                f'The scalable target {request["ResourceARN"]} does not exist.',
                400,
            )
        return self.tags[request['ResourceARN']]

    def untag(self, request: JsonObject) -> None:
        for key in request['TagKeys']:
            self.tags_of(request).pop(key, None)
