"""The one handler of resources that cannot run here. The gateway decides which types may be placeholders, and
lists them.

Host names end with .invalid (RFC 6761) and addresses are in TEST-NET-1 (RFC 5737), so no output leads to a
real host.
"""

import re

from ...json_types import Json, JsonObject
from .. import shapes
from ..resource import Ownership, Resource, configures, updates

MARKER = 'Riparium.Placeholder'  # The attribute from which attribute() derives the others.

# By type without "AWS::". Ref of any other type returns a generated name.
ID_PREFIXES = {
    'EC2::Instance': 'i',
    'EC2::LaunchTemplate': 'lt',
    'EC2::NetworkInterface': 'eni',
    'EC2::PrefixList': 'pl',
    'EC2::TransitGateway': 'tgw',
    'EC2::Volume': 'vol',
    'EC2::VPNGateway': 'vgw',
    'EFS::FileSystem': 'fs',
}
NAME_PROPERTIES = {'EC2::KeyPair': 'KeyName', 'ECS::Cluster': 'ClusterName', 'Events::EventBus': 'Name'}
REF_IS_ARN = re.compile(
    'ElasticLoadBalancingV2::|StepFunctions::|CertificateManager::|'
    'ECS::(Service|TaskDefinition)|AppSync::GraphQLApi|OIDC'
)

# CDK's own custom resources that only manage a placeholder, and the types that they count as. Their providers
# are not invoked.
CDK_CUSTOM_TYPES = {
    **{
        f'Custom::AWSCDK-EKS-{kind}': f'AWS::EKS::{kind}'
        for kind in (
            'Cluster',
            'FargateProfile',
            'HelmChart',
            'KubernetesObjectValue',
            'KubernetesPatch',
            'KubernetesResource',
        )
    },
    'Custom::AWSCDKOpenIdConnectProvider': 'AWS::IAM::OIDCProvider',
    'Custom::CloudwatchLogResourcePolicy': 'AWS::Logs::ResourcePolicy',
    'Custom::DescribeCognitoUserPoolClient': 'AWS::Cognito::UserPoolClient',
    'Custom::ElasticsearchAccessPolicy': 'AWS::Elasticsearch::AccessPolicy',
    'Custom::OpenSearchAccessPolicy': 'AWS::OpenSearchService::AccessPolicy',
}

# The first pattern that matches the end of an attribute's name gives its value.
ATTRIBUTE_FORMATS = (
    ('(?i:arn)', '{arn}'),
    ('Ip|IP|IpAddress', '192.0.2.1'),
    ('Port', '443'),
    ('(?i:url)|ApiEndpoint', 'https://{host}/'),
    ('(?i:uri)', '{host}/{id}'),
    ('(?i:dns|dnsname|domainname|hostname|endpoint)|Address', '{host}'),
    ('AvailabilityZone', '{region}a'),
    ('Version|Number', '1'),
    ('', '{id}'),
)
LIST_ATTRIBUTE = re.compile('(.*(?:Id|Arn|Ip|Address|Group|Server|Zone|Name))e?s')


def listed_type(resource_type: str) -> str:
    return CDK_CUSTOM_TYPES.get(resource_type, resource_type)


def attribute(attributes: JsonObject, name: str) -> Json:
    """The value of any attribute of a placeholder. None if `attributes` are those of a real resource."""
    if MARKER not in attributes:
        return None
    if plural := LIST_ATTRIBUTE.fullmatch(name):
        return [attribute(attributes, plural[1])]
    return next(text for pattern, text in ATTRIBUTE_FORMATS if re.search(f'(?:{pattern})$', name)).format(
        **attributes[MARKER]
    )


def register(resource: Resource, physical_id: str) -> str:
    """Adds to the gateway's list, reports it, and returns the ID. It fails unless the account allows
    placeholders."""
    context = resource.context
    context.warn(
        context.riparium('CreatePlaceholder', type=resource.type, id=physical_id, stack=context.stack_name)[
            'message'
        ]
    )
    return physical_id


def unregister(resource: Resource, physical_id: str) -> None:
    resource.context.riparium(
        'DeletePlaceholder', type=resource.type, id=physical_id, stack=resource.context.stack_name
    )


class Placeholder(Resource):
    def short_id(self) -> str:
        prefix = ID_PREFIXES.get(self.type.removeprefix('AWS::'))
        return f'{prefix}-{self.state.token[:17]}' if prefix else self.name or self.generate_name()

    def generate_name(self) -> str:
        return super().generate_name().lower()

    def own_arn(self) -> str:
        _, service, kind = self.type.lower().split('::')
        return self.arn(service.removesuffix('v2'), f'{kind}/{self.short_id()}')

    def physical_id(self) -> str:
        if self.type == 'AWS::SecretsManager::SecretTargetAttachment':
            return self['SecretId']  # CDK reads the secret through the attachment.
        return self.own_arn() if REF_IS_ARN.search(self.type) else self.short_id()

    def create(self) -> str:
        self._used.update(self.properties)  # The report says that none has an effect.
        return self.report()

    def report(self) -> str:
        return register(self, self.physical_id())

    def recover(self) -> Ownership:
        # Deleting a placeholder that this stack has not listed does nothing.
        self.state.id = self.physical_id()
        return Ownership.OWN

    @classmethod
    def is_replaced_by(cls, path: str) -> bool:
        return path == cls.name_property

    @updates('*')
    def update(self, _old: Resource) -> None:
        """Nothing runs, so only the attributes change."""

    def read_attributes(self) -> JsonObject:
        kind = self.type.rpartition('::')[2]
        given = {
            name: shapes.text(value)
            for name, value in self.pick('Name', kind + 'Name', 'AvailabilityZone').items()
            if name != 'DomainName'
        }
        host = f'{self.state.token[:12]}.placeholder.invalid'
        return given | {
            MARKER: {
                'id': self.short_id(),
                'arn': self.own_arn(),
                'host': host,
                'region': self.context.region,
            }
        }

    def delete(self) -> None:
        unregister(self, self.id)


class Repository(Placeholder):
    """`cdk bootstrap` adds a repository that only image assets use. It needs no option, because looking an
    image up needs it anyway."""

    type = 'AWS::ECR::Repository'
    name_property = 'RepositoryName'

    def is_for_cdk_assets(self) -> bool:
        return self.context.logical_id == 'ContainerAssetsRepository'

    def own_arn(self) -> str:
        """CDK's publishing role may look images up at this ARN, and the gateway authorizes an ECR call for
        all repositories."""
        return self.arn('ecr', '*') if self.is_for_cdk_assets() else super().own_arn()

    def report(self) -> str:
        if not self.is_for_cdk_assets():
            return super().report()

        self.context.warn(
            f'The repository {self.name} was not created, because Riparium has no ECR. With --placeholders, '
            'CDK skips its images.'
        )
        return self.name

    def delete(self) -> None:
        if not self.is_for_cdk_assets():
            super().delete()


class EksCluster(Placeholder):
    """Has a real security group, as on AWS, because the rules that let pods reach the brokers name it."""

    service = 'ec2'

    def group_name(self) -> str:
        return f'eks-cluster-sg-{self.state.token}'

    def subnets(self) -> list[str]:
        return self.get('Config.resourcesVpcConfig.subnetIds') or self['ResourcesVpcConfig.SubnetIds']

    @configures('Config', 'ResourcesVpcConfig')
    def create_group(self, _old: Resource) -> None:
        if 'ClusterSecurityGroupId' in self.state.attributes:
            return

        vpc = self.call('describe_subnets', SubnetIds=self.subnets())['Subnets'][0]['VpcId']
        group = self.call(
            'create_security_group',
            GroupName=self.group_name(),
            Description=f'EKS cluster {self.id}',
            VpcId=vpc,
        )
        self.state.attributes['ClusterSecurityGroupId'] = group['GroupId']

    def delete(self) -> None:
        filters = [{'Name': 'group-name', 'Values': [self.group_name()]}]
        for group in self.search('describe_security_groups', 'SecurityGroups[].GroupId', Filters=filters):
            self.call('delete_security_group', GroupId=group)
        super().delete()


def handler_for(resource_type: str) -> type[Resource]:
    """A subclass of Placeholder that is not added to HANDLERS."""
    resource_type = listed_type(resource_type)

    base = EksCluster if resource_type == 'AWS::EKS::Cluster' else Placeholder
    name_property = NAME_PROPERTIES.get(resource_type.removeprefix('AWS::'), '')

    handler: type[Resource] = type('Handler', (base,), {'name_property': name_property})
    handler.type = resource_type
    return handler
