"""Placeholders that are created by direct calls, such as Terraform's. __main__.py calls install() and reporting().

MiniStack stores these resources. The gateway decides which calls arrive here, and keeps the account's list from the header
x-riparium-placeholders of the responses. See engine/aws/gateway/upstream/placeholders.h and decision 0184.
"""

import asyncio
import functools
import json

from . import cdk_assets, images, instances, scaling

# MiniStack would name localhost, where a real database or server may listen. This name never resolves (RFC 2606).
HOST = 'placeholder.invalid'

# For each of MiniStack's modules, its tables of placeholders and their CloudFormation types. Parts of a resource, such as
# the routes of an API, are not listed.
TABLES = {
    'acm': {'_certificates': 'CertificateManager::Certificate'},
    'alb': {
        '_lbs': 'ElasticLoadBalancingV2::LoadBalancer',
        '_tgs': 'ElasticLoadBalancingV2::TargetGroup',
        '_listeners': 'ElasticLoadBalancingV2::Listener',
    },
    'apigateway': {'_apis': 'ApiGatewayV2::Api'},
    'apigateway_v1': {'_rest_apis': 'ApiGateway::RestApi'},
    'autoscaling': {
        '_asgs': 'AutoScaling::AutoScalingGroup',
        '_launch_configs': 'AutoScaling::LaunchConfiguration',
    },
    'budgets': {'_budgets': 'Budgets::Budget'},
    'ec2': {
        '_instances': 'EC2::Instance',
        '_key_pairs': 'EC2::KeyPair',
        '_launch_templates': 'EC2::LaunchTemplate',
        '_volumes': 'EC2::Volume',
        '_network_interfaces': 'EC2::NetworkInterface',
    },
    'ecr': {'_repositories': 'ECR::Repository'},
    'ecs': {
        '_clusters': 'ECS::Cluster',
        '_services': 'ECS::Service',
        '_task_defs': 'ECS::TaskDefinition',
        '_capacity_providers': 'ECS::CapacityProvider',
    },
    'efs': {'_file_systems': 'EFS::FileSystem'},
    'eks': {'_clusters': 'EKS::Cluster', '_nodegroups': 'EKS::Nodegroup'},
    'elasticache': {
        '_clusters': 'ElastiCache::CacheCluster',
        '_replication_groups': 'ElastiCache::ReplicationGroup',
        '_subnet_groups': 'ElastiCache::SubnetGroup',
    },
    'eventbridge': {'_event_buses': 'Events::EventBus', '_rules': 'Events::Rule'},
    'opensearch': {'_domains': 'OpenSearchService::Domain'},
    'rds': {
        '_instances': 'RDS::DBInstance',
        '_clusters': 'RDS::DBCluster',
        '_subnet_groups': 'RDS::DBSubnetGroup',
        '_param_groups': 'RDS::DBParameterGroup',
        '_db_cluster_param_groups': 'RDS::DBClusterParameterGroup',
        '_db_proxies': 'RDS::DBProxy',
    },
    'route53': {'_zones': 'Route53::HostedZone', '_health_checks': 'Route53::HealthCheck'},
    scaling.SERVICE: {
        'targets': 'ApplicationAutoScaling::ScalableTarget',
        'policies': 'ApplicationAutoScaling::ScalingPolicy',
    },
    'servicediscovery': {
        '_namespaces': 'ServiceDiscovery::PrivateDnsNamespace',
        '_services': 'ServiceDiscovery::Service',
    },
}


def is_listed(table, key, resource):
    is_built_in = (table, key) == ('_event_buses', 'default') or (
        table.endswith('param_groups') and key.startswith('default.')
    )
    is_deleted = resource.get('status') in ('INACTIVE', 'DELETE_IN_PROGRESS') or '_terminated_at' in resource
    return not (is_built_in or is_deleted or resource.get(instances.PART_OF))


def by_type(placeholders):
    result = {}
    for kind, key in sorted(placeholders):
        result.setdefault('AWS::' + kind, []).append(key)
    return result


def reporting(handler, existing, is_global=False):
    """Wraps a service's request handler. `existing` returns the (type, ID) pairs of the request's region, as a set."""

    async def handle_request(*request, **options):
        before = existing()
        status, headers, body = await handler(*request, **options)
        after = existing()

        if after != before:
            changes = {
                'created': by_type(after - before),
                'deleted': by_type(before - after),
                'global': is_global,
            }
            headers = {**headers, 'x-riparium-placeholders': json.dumps(changes)}
        return status, headers, body

    return handle_request


def one_at_a_time(handler):
    lock = asyncio.Lock()

    async def handle_request(*request, **options):
        async with lock:
            return await handler(*request, **options)

    return handle_request


def undelivered_subscriptions(sns):
    return {
        ('SNS::Subscription', subscription['arn'])
        for topic in sns._topics.values()
        for subscription in topic['subscriptions']
        if subscription['protocol'] in ('email', 'email-json', 'sms')
    }


def store_rebalancing(ecs):
    """MiniStack drops this setting of a service, so Terraform would plan to change it every time."""

    def change_service(original, data):
        response = original(data)
        if response[0] == 200 and 'availabilityZoneRebalancing' in data:
            key = json.loads(response[2])['service']['serviceArn'].partition('/')[2]
            ecs._services[key]['availabilityZoneRebalancing'] = data['availabilityZoneRebalancing']
        return response

    for action in 'CreateService', 'UpdateService':
        ecs._ACTION_MAP[action] = functools.partial(change_service, ecs._ACTION_MAP[action])


def install(name, module):
    """Adapts one of MiniStack's service modules."""
    if name == 'ec2':
        instances.install(module)
    elif name == 'ssm':
        module._public_parameter = lambda parameter: images.public_parameter(parameter, module.get_region())
    elif name == 'eventbridge':  # A schedule would invoke its targets without any check of permissions.
        module._tick_scheduled_rules = module._invoke_target = lambda *_, **__: None
    elif name == 'ecr':
        cdk_assets.install(module, HOST)
    elif name == 'ecs':
        store_rebalancing(module)
    elif name == 'sns':
        module.handle_request = reporting(module.handle_request, lambda: undelivered_subscriptions(module))
    elif name in ('eks', 'rds'):
        module._MINISTACK_HOST = HOST
    elif name == 'elasticache':
        module.REDIS_DEFAULT_HOST = HOST
    elif name == 'opensearch':
        module.ENDPOINT_OVERRIDE = HOST
    elif name == 'apigateway':
        module._HOST = HOST

    def existing():
        return {
            (kind, key)
            for table, kind in TABLES[name].items()
            for key, resource in getattr(module, table).items()
            if is_listed(table, key, resource)
        }

    if name in TABLES:
        module.handle_request = reporting(
            module.handle_request, existing, is_global=name in ('budgets', 'route53')
        )
    if name in (
        'ecs',
        'eks',
        'elasticache',
        'opensearch',
        'rds',
    ):  # They work on other threads, so one request could report the changes of another.
        module.handle_request = one_at_a_time(module.handle_request)
