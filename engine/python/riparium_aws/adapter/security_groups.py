"""Replaces MiniStack's handling of security group rules.

MiniStack stores whole permissions, and reports success for a revocation that matches none. Here every stored
permission has one source, and a request is applied completely or refused.
Sources: the Amazon EC2 API Reference, "RevokeSecurityGroupIngress" and "ModifySecurityGroupRules".
"""

import functools
import itertools
from collections.abc import Callable
from xml.sax.saxutils import escape

from riparium_aws.adapter.patching import Module, Response
from riparium_aws.json_types import Json, JsonObject
from riparium_aws.security_groups import (
    EGRESS,
    GROUP,
    INGRESS,
    SOURCE_KINDS,
    Ec2Error,
    Parameters,
    Rule,
    find_by_id,
    find_equal,
    items_of,
    make_rule,
    members_under,
    merged_permissions,
    requested_rule,
    source_of,
    sources_of,
)


class SecurityGroups:
    def __init__(self, ec2: Module) -> None:
        self.ec2 = ec2

    def convert_new_groups(self) -> None:
        """Converts the groups that MiniStack has created. As on AWS, a default group admits its members."""
        for group in self.ec2._security_groups.values():
            if group.get('HasSingleSourceRules'):
                continue
            if group['GroupName'] == 'default':
                group[INGRESS].append(make_rule({'IpProtocol': '-1'}, GROUP, group['GroupId']))

            for direction in (INGRESS, EGRESS):
                rules: list[Rule] = []
                for permission in group[direction]:
                    candidates = [make_rule(permission, *source) for source in sources_of(permission)]
                    rules += [rule for rule in candidates if not find_equal(rules, rule)]
                group[direction] = rules
            group['HasSingleSourceRules'] = True

    def find_group(self, reference: Parameters, vpc: str | None = None) -> JsonObject:
        """`reference` has a GroupId, or the GroupName of a group in `vpc` or else in the default VPC."""
        group_id, name = reference.get('GroupId'), reference.get('GroupName')
        for group in self.ec2._security_groups.values():
            has_name = (group['GroupName'], group['VpcId']) == (name, vpc or self.ec2._DEFAULT_VPC_ID)
            if group['GroupId'] == group_id or (has_name and not group_id):
                return group
        raise Ec2Error('InvalidGroup.NotFound', f"The security group '{group_id or name}' does not exist")

    def requested_rules(self, group: JsonObject, parameters: Parameters) -> list[Rule]:
        permissions = items_of(parameters, 'IpPermissions')
        if not permissions:
            # One rule can be given in top-level parameters. A group's name alone stands for all traffic.
            paths = {
                'CidrIp': 'IpRanges.1.CidrIp',
                'SourceSecurityGroupName': 'Groups.1.GroupName',
                'SourceSecurityGroupId': 'Groups.1.GroupId',
            }
            permissions = [{paths.get(name, name): value for name, value in parameters.items()}]
            if 'SourceSecurityGroupName' in parameters:
                permissions[0].setdefault('IpProtocol', '-1')

        rules = []
        for permission, kind in itertools.product(permissions, SOURCE_KINDS):
            for item in items_of(permission, kind.requested):
                source = item.get(kind.member)
                if kind == GROUP and not source:
                    source = self.find_group(item, group['VpcId'])['GroupId']
                rules.append(requested_rule(permission, kind, source, item.get('Description')))
        if not rules:
            raise Ec2Error(
                'MissingParameter',
                'The request names no rule. Specify a CIDR range, a prefix list or a security group.',
            )
        return rules

    def authorize(self, direction: str, parameters: Parameters) -> str:
        group = self.find_group(parameters)

        items = ''
        for wanted in self.requested_rules(group, parameters):
            existing = find_equal(group[direction], wanted)
            if not existing:
                group[direction].append(wanted)
                if tags := self.ec2._sg_rule_tag_specifications(parameters):
                    self.ec2._tags[wanted['SecurityGroupRuleId']] = tags
            items += self.ec2._sg_rule_xml(group['GroupId'], existing or wanted, direction == EGRESS)

        return f'<securityGroupRuleSet>{items}</securityGroupRuleSet>'

    def revoke(self, direction: str, parameters: Parameters) -> str:
        group = self.find_group(parameters)
        revoked: list[Rule | None] = [
            find_by_id(group[direction], rule_id)
            for rule_id in members_under(parameters, 'SecurityGroupRuleId.').values()
        ]
        if not revoked or 'IpProtocol' in parameters or items_of(parameters, 'IpPermissions'):
            revoked += [
                find_equal(group[direction], wanted) for wanted in self.requested_rules(group, parameters)
            ]
        if None in revoked:
            raise Ec2Error(
                'InvalidPermission.NotFound',
                'The specified rule does not exist in this security group, so nothing was revoked. '
                'The protocol, the ports and the source must match a rule of DescribeSecurityGroupRules.',
            )

        group[direction] = [rule for rule in group[direction] if rule not in revoked]
        for rule in filter(None, revoked):
            self.ec2._tags.pop(rule['SecurityGroupRuleId'], None)

        items = ''.join(
            self.ec2._revoked_sg_rule_xml(group['GroupId'], rule, direction == EGRESS) for rule in revoked
        )
        return f'<revokedSecurityGroupRuleSet>{items}</revokedSecurityGroupRuleSet>'

    def modify(self, parameters: Parameters) -> str:
        group = self.find_group(parameters)
        replacements = {}
        for update in items_of(parameters, 'SecurityGroupRule'):
            rule_id, wanted = update.get('SecurityGroupRuleId'), members_under(update, 'SecurityGroupRule.')
            kind = sources_of(find_by_id(group[INGRESS] + group[EGRESS], rule_id))[0][0]
            if [other for other in SOURCE_KINDS if other.modified in wanted] != [kind]:
                raise Ec2Error(
                    'InvalidParameterValue',
                    f'The type of the rule {rule_id} cannot change. '
                    f'Specify only {kind.modified} as its source.',
                )
            rule = requested_rule(wanted, kind, wanted[kind.modified], wanted.get('Description'))
            replacements[rule_id] = {**rule, 'SecurityGroupRuleId': rule_id}

        changed = {
            direction: [replacements.get(rule['SecurityGroupRuleId'], rule) for rule in group[direction]]
            for direction in (INGRESS, EGRESS)
        }
        if any(find_equal(rules, rule) is not rule for rules in changed.values() for rule in rules):
            raise Ec2Error(
                'InvalidPermission.Duplicate', 'The specified rule already exists. Revoke this rule instead.'
            )
        group.update(changed)
        return ''

    def delete(self, parameters: Parameters) -> str:
        if 'GroupId' not in parameters:  # The gateway checks by ID that no cluster uses the group.
            raise Ec2Error(
                'MissingParameter', 'Riparium deletes a security group only by its ID. Specify GroupId.'
            )
        group, group_id = self.find_group(parameters), parameters['GroupId']
        if group['GroupName'] == 'default':
            raise Ec2Error('CannotDelete', f'The default group {group_id} cannot be deleted by a user.')
        for other in self.ec2._security_groups.values():
            if other is not group and group_id in map(source_of, other[INGRESS] + other[EGRESS]):
                raise Ec2Error(
                    'DependencyViolation',
                    f'resource {group_id} has a dependent object. '
                    f'Revoke the rules of {other["GroupId"]} that name it.',
                )

        del self.ec2._security_groups[group_id]
        return f'<groupId>{group_id}</groupId>'

    def respond(self, operation: Callable[[Parameters], str], query: JsonObject) -> Response:
        parameters = {name: self.ec2._p(query, name) for name in query}
        try:
            if parameters.get('DryRun') == 'true':
                return self.ec2._error(
                    'DryRunOperation', 'Nothing was changed, because the DryRun flag is set.', 412
                )
            return self.ec2._xml(
                200, parameters['Action'] + 'Response', '<return>true</return>' + operation(parameters)
            )
        except Ec2Error as error:
            code, message = error.args
            return self.ec2._error(code, escape(message), 400)


def install(ec2: Module) -> None:
    groups = SecurityGroups(ec2)
    operations: dict[str, Callable[[Parameters], str]] = {
        'ModifySecurityGroupRules': groups.modify,
        'DeleteSecurityGroup': groups.delete,
    }
    for suffix, direction in (('Ingress', INGRESS), ('Egress', EGRESS)):
        operations['AuthorizeSecurityGroup' + suffix] = functools.partial(groups.authorize, direction)
        operations['RevokeSecurityGroup' + suffix] = functools.partial(groups.revoke, direction)
    ec2._ACTION_MAP.update(
        {action: functools.partial(groups.respond, operation) for action, operation in operations.items()}
    )

    handle_request, group_xml = ec2.handle_request, ec2._sg_xml

    async def handle_with_converted_groups(*request: Json) -> Response:
        ec2._ensure_defaults_initialized()
        groups.convert_new_groups()
        response = await handle_request(*request)
        groups.convert_new_groups()  # The IDs of a new group's rules are saved with it.
        return response

    ec2.handle_request = handle_with_converted_groups
    ec2._sg_xml = lambda group: group_xml(
        {**group, INGRESS: merged_permissions(group[INGRESS]), EGRESS: merged_permissions(group[EGRESS])}
    )
