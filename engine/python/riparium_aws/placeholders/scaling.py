"""Stores the scalable targets and policies of ECS, DynamoDB and other services, which MiniStack lacks. Nothing is scaled.

The gateway serves those of MSK. Source: the Application Auto Scaling API Reference.
"""

import copy
import json
import time
import uuid

SERVICE = 'application-autoscaling'
TARGET_KEYS = ('ResourceId', 'ScalableDimension', 'ServiceNamespace')


class NotFound(Exception):
    """The arguments are AWS's error code and a message."""


def target_id(request):
    return '|'.join(request[key] for key in TARGET_KEYS)


def policy_id(request):
    return f'{target_id(request)}|{request["PolicyName"]}'


def stored(table, key):
    if key not in table:
        raise NotFound('ObjectNotFoundException', f'The scalable target or policy {key} does not exist.')
    return table[key]


def selected(table, request, name_key):
    """Applies the filters of a Describe request, which may list the wanted values of `name_key`."""
    names = request.get(name_key + 's')
    matches = [
        item
        for item in table.values()
        if all(request.get(key, item[key]) == item[key] for key in TARGET_KEYS)
    ]
    return [item for item in matches if not names or item[name_key] in names]


class ScalingService:
    """Has the interface of MiniStack's service modules."""

    def __init__(self, responses):
        self.responses = responses
        self.tables = {name: responses.AccountRegionScopedDict() for name in ('targets', 'policies', 'tags')}
        self.targets, self.policies, self.tags = self.tables.values()
        self.operations = {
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

    def get_state(self):
        return copy.deepcopy(self.tables)

    def load_persisted_state(self, state):
        for name, table in self.tables.items():
            table.update(state[name])

    async def handle_request(self, _method, _path, headers, body, _query):
        operation = self.operations[headers['x-amz-target'].rpartition('.')[2]]
        try:
            return self.responses.json_response(operation(json.loads(body)) or {})
        except NotFound as error:
            return self.responses.error_response_json(*error.args, 400)
        except KeyError as name:
            return self.responses.error_response_json(
                'ValidationException', f'The parameter {name} is required.', 400
            )

    def arn(self, service, resource):
        return f'arn:aws:{service}:{self.responses.get_region()}:{self.responses.get_account_id()}:{resource}'

    def register_target(self, request):
        new = {
            'ScalableTargetARN': self.arn(SERVICE, f'scalable-target/{uuid.uuid4().hex}'),
            'CreationTime': time.time(),
            'RoleARN': f'arn:aws:iam::{self.responses.get_account_id()}:role/AWSServiceRoleForApplicationAutoScaling',
        }
        target = self.targets.setdefault(target_id(request), new)

        self.tags.setdefault(target['ScalableTargetARN'], {}).update(request.pop('Tags', {}))
        target.update(request)
        return {'ScalableTargetARN': target['ScalableTargetARN']}

    def deregister_target(self, request):
        target = stored(self.targets, target_id(request))
        for policy in selected(self.policies, target, 'PolicyName'):
            self.delete_policy(policy)
        del self.tags[target['ScalableTargetARN']], self.targets[target_id(request)]

    def put_policy(self, request):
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

    def delete_policy(self, request):
        stored(self.policies, policy_id(request))
        del self.policies[policy_id(request)]

    def tags_of(self, request):
        if request['ResourceARN'] not in self.tags:
            raise NotFound(
                'ResourceNotFoundException', f'The scalable target {request["ResourceARN"]} does not exist.'
            )
        return self.tags[request['ResourceARN']]

    def untag(self, request):
        for key in request['TagKeys']:
            self.tags_of(request).pop(key, None)


def install(app):
    """Adds the service to MiniStack, before its state is restored."""
    from ministack.core import responses, router

    router.SERVICE_PATTERNS[SERVICE] = {'target_prefixes': ['AnyScaleFrontendService']}
    app._loaded_modules[SERVICE] = ScalingService(responses)
    app._state_map[SERVICE] = SERVICE
    app.SERVICE_HANDLERS[SERVICE] = app._lazy_handler(SERVICE)
