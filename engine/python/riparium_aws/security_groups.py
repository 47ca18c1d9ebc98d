"""The rules of security groups. As on AWS, each source of a permission is a rule with its own ID."""

import collections
import ipaddress
import secrets
from typing import NamedTuple, TypeAlias

from riparium_aws.json_types import JsonObject

Rule: TypeAlias = JsonObject  # An IpPermission with one source and a SecurityGroupRuleId.
Parameters: TypeAlias = dict[str, str]  # Those of a query request.

INGRESS, EGRESS = 'IpPermissions', 'IpPermissionsEgress'
PROTOCOL_NAMES = {'1': 'icmp', '6': 'tcp', '17': 'udp', '58': 'icmpv6', 'all': '-1'}


class SourceKind(NamedTuple):
    stored: str  # Its list in a rule.
    requested: str  # Its list in a request.
    member: str  # The member of the items of both lists.
    modified: str  # Its parameter in ModifySecurityGroupRules.


IPV4 = SourceKind('IpRanges', 'IpRanges', 'CidrIp', 'CidrIpv4')
IPV6 = SourceKind('Ipv6Ranges', 'Ipv6Ranges', 'CidrIpv6', 'CidrIpv6')
PREFIX_LIST = SourceKind('PrefixListIds', 'PrefixListIds', 'PrefixListId', 'PrefixListId')
GROUP = SourceKind('UserIdGroupPairs', 'Groups', 'GroupId', 'ReferencedGroupId')
SOURCE_KINDS = IPV4, IPV6, PREFIX_LIST, GROUP


class Ec2Error(Exception):
    """The arguments are EC2's error code and the message."""


def make_rule(
    traffic: JsonObject, kind: SourceKind, source: str | None, description: str | None = None
) -> Rule:
    """Returns a rule in canonical form, with a new ID. `traffic` has IpProtocol, FromPort and ToPort."""
    protocol = traffic.get('IpProtocol', '').lower()
    if not protocol or not source:
        raise Ec2Error('MissingParameter', 'A rule needs an IpProtocol and a source.')
    rule: Rule = {
        'SecurityGroupRuleId': 'sgr-0' + secrets.token_hex(8),
        'IpProtocol': PROTOCOL_NAMES.get(protocol, protocol),
    }

    try:
        if rule['IpProtocol'] in ('tcp', 'udp', 'icmp', 'icmpv6'):
            rule.update({port: int(traffic.get(port, -1)) for port in ('FromPort', 'ToPort')})
        if kind in (IPV4, IPV6):
            network_type = ipaddress.IPv4Network if kind == IPV4 else ipaddress.IPv6Network
            source = str(network_type(source, strict=False))
    except ValueError as error:
        raise Ec2Error('InvalidParameterValue', f'The rule for {source} is malformed: {error}') from None

    rule[kind.stored] = [{kind.member: source, 'Description': description}]
    return rule


def requested_rule(
    traffic: JsonObject, kind: SourceKind, source: str | None, description: str | None
) -> Rule:
    """Like make_rule(), but missing ports are an error, so that they never stand for all ports."""
    rule = make_rule(traffic, kind, source, description)
    if rule['IpProtocol'] in ('tcp', 'udp') and not 0 <= rule['FromPort'] <= rule['ToPort'] <= 65535:
        raise Ec2Error(
            'InvalidParameterValue',
            'Invalid value for portRange. Specify FromPort and ToPort from 0 to 65535.',
        )
    return rule


def sources_of(permission: JsonObject) -> list[tuple[SourceKind, str, str | None]]:
    return [
        (kind, item[kind.member], item.get('Description'))
        for kind in SOURCE_KINDS
        for item in permission.get(kind.stored, ())
        if kind.member in item
    ]


def traffic_of(rule: Rule) -> tuple[str, int | None, int | None]:
    return rule['IpProtocol'], rule.get('FromPort'), rule.get('ToPort')


def source_of(rule: Rule) -> str:
    return sources_of(rule)[0][1]


def find_equal(rules: list[Rule], wanted: Rule) -> Rule | None:
    """The ID and the description do not count."""
    return next(
        (
            rule
            for rule in rules
            if (traffic_of(rule), source_of(rule)) == (traffic_of(wanted), source_of(wanted))
        ),
        None,
    )


def find_by_id(rules: list[Rule], rule_id: str | None) -> Rule:
    for rule in rules:
        if rule['SecurityGroupRuleId'] == rule_id:
            return rule
    raise Ec2Error(
        'InvalidSecurityGroupRuleId.NotFound', f"The security group rule ID '{rule_id}' does not exist"
    )


def members_under(parameters: Parameters, prefix: str) -> Parameters:
    return {name[len(prefix) :]: value for name, value in parameters.items() if name.startswith(prefix)}


def items_of(parameters: Parameters, name: str) -> list[Parameters]:
    """Returns the structures NAME.1, NAME.2 and so on of a query request."""
    items: dict[str, Parameters] = collections.defaultdict(dict)
    for path, value in members_under(parameters, name + '.').items():
        number, _, member = path.partition('.')
        items[number][member] = value
    return list(items.values())


def merged_permissions(rules: list[Rule]) -> list[JsonObject]:
    """DescribeSecurityGroups shows the rules with the same protocol and ports as one permission."""
    permissions: dict[object, JsonObject] = {}
    for rule in rules:
        permission = permissions.setdefault(
            traffic_of(rule), {**rule, **{kind.stored: [] for kind in SOURCE_KINDS}}
        )
        for kind in SOURCE_KINDS:
            permission[kind.stored] += rule.get(kind.stored, ())
    return list(permissions.values())
