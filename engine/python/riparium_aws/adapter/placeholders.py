"""Makes MiniStack store the placeholders of direct calls, and report them to the gateway."""

import asyncio
import copy
import functools
import json

from riparium_aws.adapter import cdk_assets, instances
from riparium_aws.adapter.patching import Module, Original, Response
from riparium_aws.json_types import Json, JsonObject
from riparium_aws.placeholders import HOST, Handler, Listing, NotFound, images, reporting, scaling, workspaces

# For each of MiniStack's modules, its tables of placeholders and their CloudFormation types. Parts of a
# resource, such as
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
    'aps': {'workspaces': 'APS::Workspace'},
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
    'grafana': {'workspaces': 'Grafana::Workspace'},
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


def is_listed(table: str, key: str, resource: JsonObject) -> bool:
    is_built_in = (table, key) == ('_event_buses', 'default') or (
        table.endswith('param_groups') and key.startswith('default.')
    )
    is_deleted = resource.get('status') in ('INACTIVE', 'DELETE_IN_PROGRESS') or '_terminated_at' in resource
    return not (is_built_in or is_deleted or resource.get(instances.PART_OF))


def one_at_a_time(handler: Handler) -> Handler:
    lock = asyncio.Lock()

    async def handle_request(*request: Json, **options: Json) -> Response:
        async with lock:
            return await handler(*request, **options)

    return handle_request


def undelivered_subscriptions(sns: Module) -> Listing:
    return {
        ('SNS::Subscription', subscription['arn'])
        for topic in sns._topics.values()
        for subscription in topic['subscriptions']
        if subscription['protocol'] in ('email', 'email-json', 'sms')
    }


def store_rebalancing(ecs: Module) -> None:
    """MiniStack drops this setting of a service, so Terraform would plan to change it every time."""

    def change_service(original: Original, data: JsonObject) -> Response:
        response = original(data)
        if response[0] == 200 and 'availabilityZoneRebalancing' in data:
            key = json.loads(response[2])['service']['serviceArn'].partition('/')[2]
            ecs._services[key]['availabilityZoneRebalancing'] = data['availabilityZoneRebalancing']
        return response

    for action in 'CreateService', 'UpdateService':
        ecs._ACTION_MAP[action] = functools.partial(change_service, ecs._ACTION_MAP[action])


def install(name: str, module: Module) -> None:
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
    elif name == 'rds':
        module._MINISTACK_HOST = HOST
        # MiniStack knows only some of the versions, and none of them runs.
        module._unsupported_aurora_engine_version_error = lambda *_, **__: None
    elif name == 'eks':
        module._MINISTACK_HOST = HOST
    elif name == 'elasticache':
        module.REDIS_DEFAULT_HOST = HOST
    elif name == 'opensearch':
        module.ENDPOINT_OVERRIDE = HOST
    elif name == 'apigateway':
        module._HOST = HOST

    def existing() -> Listing:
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
    # These work on other threads, so one request could report the changes of another.
    if name in ('ecs', 'eks', 'elasticache', 'opensearch', 'rds'):
        module.handle_request = one_at_a_time(module.handle_request)


class AddedService:
    """Gives a service that MiniStack lacks the interface of its modules. The tables are attributes."""

    def __init__(self, responses: Module, api: type[scaling.Scaling | workspaces.Workspaces]) -> None:
        self.responses = responses
        self.tables = {name: responses.AccountRegionScopedDict() for name in api.TABLES}
        vars(self).update(self.tables)
        self.api = api(self.arn, **self.tables)

    def arn(self, service: str, resource: str) -> str:
        region = '' if service == 'iam' else self.responses.get_region()
        return f'arn:aws:{service}:{region}:{self.responses.get_account_id()}:{resource}'

    def get_state(self) -> JsonObject:
        return copy.deepcopy(self.tables)

    def load_persisted_state(self, state: JsonObject) -> None:
        for name, table in self.tables.items():
            table.update(state[name])

    async def handle_request(
        self, method: str, path: str, headers: dict[str, str], body: bytes, query: JsonObject
    ) -> Response:
        operation = headers.get('x-amz-target', '').rpartition('.')[2] or f'{method} {path}'
        try:
            return self.responses.json_response(self.api.handle(operation, query | json.loads(body or '{}')))
        except NotFound as error:
            return self.responses.error_response_json(*error.args)
        except KeyError as name:
            return self.responses.error_response_json(
                'ValidationException', f'The parameter {name} is required.', 400
            )


def add_services(app: Module) -> None:
    """Call it before MiniStack's state is restored."""
    from ministack.core import responses, router

    for name, api in (
        (scaling.SERVICE, scaling.Scaling),
        ('aps', workspaces.Prometheus),
        ('grafana', workspaces.Grafana),
    ):
        router.SERVICE_PATTERNS[name] = {}
        app._loaded_modules[name] = AddedService(responses, api)
        app._state_map[name] = name
        app.SERVICE_HANDLERS[name] = app._lazy_handler(name)
