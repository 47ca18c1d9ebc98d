"""Completes MiniStack's VPCs, subnets, NAT gateways and network ACLs. Source: the EC2 API Reference."""

import fnmatch
import functools
import ipaddress
import re

from riparium_aws.adapter.instances import to_xml
from riparium_aws.adapter.patching import Module, Original, Response, replaces
from riparium_aws.json_types import JsonObject


def associate_network_acls(ec2: Module) -> None:
    """Keeps each subnet in exactly one network ACL. MiniStack does not record an association's subnet."""
    describe, replace = (
        ec2._ACTION_MAP['DescribeNetworkAcls'],
        ec2._ACTION_MAP['ReplaceNetworkAclAssociation'],
    )

    def associations() -> list[tuple[JsonObject, JsonObject]]:
        return [
            (acl, association) for acl in ec2._network_acls.values() for association in acl['Associations']
        ]

    def describe_with_subnets(query: JsonObject) -> Response:
        associated = {association['SubnetId'] for _, association in associations()}
        for acl in ec2._network_acls.values():
            acl['Associations'] = [
                association for association in acl['Associations'] if association['SubnetId'] in ec2._subnets
            ]
            acl['Associations'] += [
                {'NetworkAclAssociationId': name.replace('subnet', 'aclassoc'), 'SubnetId': name}
                for name, subnet in ec2._subnets.items()
                if acl['IsDefault'] and subnet['VpcId'] == acl['VpcId'] and name not in associated
            ]

        filters = ec2._parse_filters(query)
        if wanted := {
            *filters.get('association.subnet-id', ()),
            *filters.get('association.association-id', ()),
        }:
            matches = [
                acl['NetworkAclId']
                for acl, association in associations()
                if wanted & set(association.values())
            ]
            query = {
                **query,
                **{f'NetworkAclId.{number}': [name] for number, name in enumerate(matches or ['none'], 1)},
            }
        return describe(query)

    def replace_with_subnet(query: JsonObject) -> Response:
        subnets = {
            association['NetworkAclAssociationId']: association['SubnetId']
            for _, association in associations()
        }
        subnet = subnets.get(ec2._p(query, 'AssociationId'))
        if not subnet:
            return ec2._error('InvalidAssociationID.NotFound', 'The association does not exist', 400)

        response = replace(query)
        if response[0] == 200:
            ec2._network_acls[ec2._p(query, 'NetworkAclId')]['Associations'][-1]['SubnetId'] = subnet
        return response

    ec2._ACTION_MAP.update(
        DescribeNetworkAcls=describe_with_subnets, ReplaceNetworkAclAssociation=replace_with_subnet
    )


def add_nat_addresses(ec2: Module) -> None:
    """A NAT gateway always has an address. Terraform's provider 3 crashes without one."""

    def address_of(name: str) -> JsonObject:
        gateway = ec2._nat_gateways[name]
        address = {'NetworkInterfaceId': name.replace('nat', 'eni'), 'IsPrimary': True, 'Status': 'succeeded'}
        if subnet := ec2._subnets.get(gateway['SubnetId']):
            address['PrivateIp'] = (
                ipaddress.ip_network(subnet['CidrBlock'], strict=False).broadcast_address - 2
            )
        if elastic := ec2._addresses.get(gateway['AllocationId']):
            address.update(AllocationId=elastic['AllocationId'], PublicIp=elastic['PublicIp'])
        return address

    def with_addresses(original: Original, query: JsonObject) -> Response:
        status, headers, body = original(query)
        text = re.sub(
            r'(?s)(<natGatewayId>([^<]+).*?)<natGatewayAddressSet/>',
            lambda match: match[1] + to_xml({'NatGatewayAddressSet': [address_of(match[2])]}),
            body.decode(),
        )
        return status, headers, text.encode()

    for action in 'CreateNatGateway', 'DescribeNatGateways':
        ec2._ACTION_MAP[action] = functools.partial(with_addresses, ec2._ACTION_MAP[action])


def filter_by_members(ec2: Module) -> None:
    """MiniStack ignores filters such as isDefault, so a look-up would find every VPC or subnet."""

    @replaces(ec2, '_matches_vpc_filters', '_matches_subnet_filters')
    def matches(original: Original, resource: JsonObject, filters: dict[str, list[str]]) -> bool:
        members = {name.lower(): str(value).lower() for name, value in resource.items()}
        others = {}
        for name, patterns in filters.items():
            value = members.get(name.replace('-', '').lower())
            if value is None:
                others[name] = patterns
            elif not any(fnmatch.fnmatchcase(value, pattern.lower()) for pattern in patterns):
                return False
        return original(resource, others)


def refuse_invalid_subnets(ec2: Module) -> None:
    """A subnet is a /16 to /28 within its VPC's range, and overlaps no other subnet."""
    create = ec2._ACTION_MAP['CreateSubnet']

    def create_if_valid(query: JsonObject) -> Response:
        block = ec2._p(query, 'CidrBlock')
        try:
            wanted = ipaddress.IPv4Network(block, strict=False)
        except ValueError:
            return ec2._error('InvalidParameterValue', f"'{block}' is not an IPv4 CIDR block.", 400)

        # MiniStack does not know the gateway's default VPC, which takes any range.
        vpc = ec2._p(query, 'VpcId')
        whole = ipaddress.IPv4Network(ec2._vpcs.get(vpc, {}).get('CidrBlock', '0.0.0.0/0'), strict=False)
        if not (16 <= wanted.prefixlen <= 28 and wanted.subnet_of(whole)):
            return ec2._error(
                'InvalidSubnet.Range', f"The CIDR '{block}' is invalid. Use a /16 to /28 within {whole}.", 400
            )

        taken = [it['CidrBlock'] for it in ec2._subnets.values() if it['VpcId'] == vpc]
        if any(wanted.overlaps(ipaddress.ip_network(it, strict=False)) for it in taken):
            return ec2._error(
                'InvalidSubnet.Conflict', f"The CIDR '{block}' conflicts with another subnet", 400
            )
        return create(query)

    ec2._ACTION_MAP['CreateSubnet'] = create_if_valid


def install(ec2: Module) -> None:
    refuse_invalid_subnets(ec2)
    associate_network_acls(ec2)
    add_nat_addresses(ec2)
    filter_by_members(ec2)
