"""Completes MiniStack's EC2 instances, so that Terraform reads back what it has asked for and plans no
replacement.

An instance is only a record. Its state is `running`, because every tool waits for that. Its user data is
never run.
"""

import fnmatch
import functools
import ipaddress
import re
import secrets
from collections.abc import Callable
from xml.sax.saxutils import escape

from riparium_aws.adapter.patching import Module, Original, Response
from riparium_aws.json_types import Json, JsonObject
from riparium_aws.placeholders import images
from riparium_aws.security_groups import Ec2Error, items_of, members_under

PART_OF = 'PartOfInstance'  # The ID of the instance with which a volume or a network interface is deleted.
# For documentation (RFC 5737), so that a provisioner cannot reach a stranger's host.
PUBLIC_NETWORK = '192.0.2.'
MAX_INSTANCES = 100

# The parameters of RunInstances that are only stored, and their defaults.
SETTINGS = {
    'UserData': '',
    'DisableApiStop': 'false',
    'DisableApiTermination': 'false',
    'EbsOptimized': 'false',
    'InstanceInitiatedShutdownBehavior': 'stop',
    'CreditSpecification.CpuCredits': 'standard',
    'HibernationOptions.Configured': 'false',
    'EnclaveOptions.Enabled': 'false',
    'MetadataOptions.State': 'applied',
    'MetadataOptions.HttpEndpoint': 'enabled',
    'MetadataOptions.HttpTokens': 'optional',
    'MetadataOptions.HttpPutResponseHopLimit': '1',
    'MetadataOptions.HttpProtocolIpv6': 'disabled',
    'MetadataOptions.InstanceMetadataTags': 'disabled',
}


def to_xml(value: Json) -> str:
    """A name such as HttpTokens becomes the element httpTokens."""
    if isinstance(value, dict):
        return ''.join(
            '<{0}>{1}</{0}>'.format(name[0].lower() + name[1:], to_xml(member))
            for name, member in value.items()
        )
    if isinstance(value, list):
        return ''.join(to_xml({'item': item}) for item in value)
    return str(value).lower() if isinstance(value, bool) else escape(str(value))


def extended(element: str, content: str) -> str:
    head, end, tail = element.rpartition('</')
    return head + content + end + tail


def element_text(response: Response, name: str) -> str:
    return re.findall(f'<{name}>(.*?)<', response[2].decode())[0]


def find(table: JsonObject, key: str | None, kind: str) -> JsonObject:
    if key is None or key not in table:
        raise Ec2Error(f'Invalid{kind}.NotFound', f"The ID '{key}' does not exist")
    return table[key]


class Instances:
    """Each operation takes the parameters of a request. It returns a response, the response's members, or
    nothing."""

    def __init__(self, ec2: Module) -> None:
        self.ec2, self.original = ec2, dict(ec2._ACTION_MAP)
        self.values = ec2._parse_member_list

    def instance(self, key: str | None) -> JsonObject:
        return find(self.ec2._instances, key, 'InstanceID')

    def interface(self, key: str | None) -> JsonObject:
        return find(self.ec2._network_interfaces, key, 'NetworkInterfaceID')

    def interfaces_of(self, key: str) -> list[JsonObject]:
        return [
            it
            for it in self.ec2._network_interfaces.values()
            if (it['Attachment'] or {}).get('InstanceId') == key
        ]

    def launch_template(self, parameters: JsonObject) -> JsonObject:
        """Returns the version that RunInstances names, or an empty dictionary."""
        wanted = members_under(parameters, 'LaunchTemplate.')
        if not wanted:
            return {}

        member = 'LaunchTemplateId' if 'LaunchTemplateId' in wanted else 'LaunchTemplateName'
        template = find(
            {it[member]: it for it in self.ec2._launch_templates.values()}, wanted.get(member), member
        )
        number = wanted.get('Version', '$Default')
        number = template.get(number.removeprefix('$') + 'VersionNumber', number)
        return find(
            {str(it['VersionNumber']): it for it in template['Versions']},
            str(number),
            'LaunchTemplateVersion',
        )

    def run(self, parameters: JsonObject) -> Response:
        count = int(parameters.get('MaxCount', 1))
        if count > MAX_INSTANCES:
            raise Ec2Error(
                'InstanceLimitExceeded', f'One request can create at most {MAX_INSTANCES} placeholders.'
            )
        instances = ''.join(self.ec2._instance_xml(self.launch(parameters)) for _ in range(count))
        return self.ec2._xml(200, 'RunInstancesResponse', f'<instancesSet>{instances}</instancesSet>')

    def launch(self, parameters: JsonObject) -> JsonObject:
        ec2, template = self.ec2, self.launch_template(parameters)
        parameters = {**template.get('LaunchTemplateData', {}), **parameters}
        network = {**parameters, **members_under(parameters, 'NetworkInterface.1.')}
        interface = (
            self.interface(network['NetworkInterfaceId'])
            if 'NetworkInterfaceId' in network
            else self.new_interface(network)
        )

        profile, _ = ec2._resolve_iam_instance_profile(
            parameters.get('IamInstanceProfile.Arn'), parameters.get('IamInstanceProfile.Name')
        )
        [instance] = ec2._launch_instances_internal(
            parameters.get('ImageId', ''),
            parameters.get('InstanceType', 'm1.small'),
            interface['SubnetId'],
            1,
            parameters.get('KeyName', ''),
            requested_private_ip=interface['PrivateIpAddress'],
            iam_profile=profile,
        )
        key = instance['InstanceId']
        instance.update(
            Settings={name: parameters.get(name, default) for name, default in SETTINGS.items()},
            SecurityGroups=interface['Groups'],
        )
        instance['Placement']['AvailabilityZone'] = parameters.get(
            'Placement.AvailabilityZone', interface['AvailabilityZone']
        )
        instance['Monitoring']['State'] = (
            'enabled' if parameters.get('Monitoring.Enabled') == 'true' else 'disabled'
        )

        self.attach_primary_interface(instance, interface, network)
        self.add_volumes(instance, parameters)

        ec2._parse_tag_specs(parameters, 'instance', key)
        if template:
            ec2._tags.setdefault(key, []).extend(
                [
                    {'Key': 'aws:ec2launchtemplate:id', 'Value': template['LaunchTemplateId']},
                    {'Key': 'aws:ec2launchtemplate:version', 'Value': str(template['VersionNumber'])},
                ]
            )
        return instance

    def attach_primary_interface(
        self, instance: JsonObject, interface: JsonObject, network: JsonObject
    ) -> None:
        self.original['AttachNetworkInterface'](
            {**interface, 'InstanceId': instance['InstanceId'], 'DeviceIndex': '0'}
        )
        if 'NetworkInterfaceId' not in network:
            interface[PART_OF] = instance['InstanceId']

        by_subnet = self.ec2._subnets.get(interface['SubnetId'], {}).get('MapPublicIpOnLaunch')
        if network.get('AssociatePublicIpAddress', to_xml(by_subnet)) == 'true':
            instance['PublicDnsName'] = instance['InstanceId'] + '.placeholder.invalid'
        else:
            instance.update(PublicIpAddress='', PublicDnsName='')

    def add_volumes(self, instance: JsonObject, parameters: JsonObject) -> None:
        """Replaces the root volume that MiniStack has made by the requested volumes."""
        root = self.ec2._volumes.pop(instance['BlockDeviceMappings'].pop()['Ebs']['VolumeId'])
        requested = {
            it.get('DeviceName'): ebs
            for it in items_of(parameters, 'BlockDeviceMapping')
            if (ebs := members_under(it, 'Ebs.'))
        }

        for device, ebs in {images.ROOT_DEVICE: {}, **requested}.items():
            key, is_deleted = self.ec2._new_volume_id(), ebs.get('DeleteOnTermination') != 'false'
            attachment = {
                **root['Attachments'][0],
                'VolumeId': key,
                'Device': device,
                'DeleteOnTermination': is_deleted,
            }
            self.ec2._volumes[key] = {
                **root,
                **ebs,
                'VolumeId': key,
                'Size': ebs.get('VolumeSize', root['Size']),
                'Encrypted': ebs.get('Encrypted') == 'true',
                'Attachments': [attachment],
                PART_OF: is_deleted and instance['InstanceId'],
            }
            self.ec2._parse_tag_specs(parameters, 'volume', key)

    def terminate(self, parameters: JsonObject) -> Response:
        ec2, keys = self.ec2, self.values(parameters, 'InstanceId')
        for key in keys:
            self.instance(key)

        for table in ec2._volumes, ec2._network_interfaces:
            for part in [name for name, it in table.items() if it.get(PART_OF) in keys]:
                del table[part]
                ec2._tags.pop(part, None)

        for key in keys:
            for interface in self.interfaces_of(key):
                interface.update(Attachment=None, Status='available')
            for attachment in self.volume_attachments(key):
                ec2._volumes[attachment['VolumeId']].update(Attachments=[], State='available')
        return self.original['TerminateInstances'](parameters)

    def volume_attachments(self, key: str) -> list[JsonObject]:
        return [
            it
            for volume in self.ec2._volumes.values()
            for it in volume['Attachments']
            if it['InstanceId'] == key
        ]

    def instance_xml(self, original: Original, instance: JsonObject) -> str:
        settings, key = instance['Settings'], instance['InstanceId']
        options = {
            name: members_under(settings, name + '.')
            for name in ('MetadataOptions', 'HibernationOptions', 'EnclaveOptions')
        }
        devices = [{'DeviceName': it['Device'], 'Ebs': it} for it in self.volume_attachments(key)]

        association = (
            to_xml({'association': {'publicIp': instance['PublicIpAddress']}})
            if instance['PublicIpAddress']
            else ''
        )
        interfaces = ''.join(
            extended(self.ec2._eni_fields_xml(it), association) for it in self.interfaces_of(key)
        )
        return extended(
            original({**instance, 'BlockDeviceMappings': devices}),
            to_xml({**options, 'ebsOptimized': settings['EbsOptimized']})
            + f'<networkInterfaceSet>{interfaces}</networkInterfaceSet>',
        )

    def describe_attribute(self, parameters: JsonObject) -> Response | JsonObject:
        key, attribute = parameters.get('InstanceId'), parameters.get('Attribute', '')
        value = self.instance(key)['Settings'].get(attribute[:1].upper() + attribute[1:])
        return (
            {'instanceId': key, attribute: {'value': value}}
            if value
            else self.original['DescribeInstanceAttribute'](parameters)
        )

    def modify_attribute(self, parameters: JsonObject) -> None:
        instance = self.instance(parameters.get('InstanceId'))
        instance['InstanceType'] = parameters.get('InstanceType.Value', instance['InstanceType'])
        instance['Settings'].update(
            {name: parameters[name + '.Value'] for name in SETTINGS if name + '.Value' in parameters}
        )
        for interface in self.interfaces_of(instance['InstanceId']):
            self.modify_interface({**parameters, 'NetworkInterfaceId': interface['NetworkInterfaceId']})

    def modify_metadata_options(self, parameters: JsonObject) -> None:
        settings = self.instance(parameters.get('InstanceId'))['Settings']
        for name in members_under(settings, 'MetadataOptions.').keys() & parameters.keys():
            settings['MetadataOptions.' + name] = parameters[name]

    def set_monitoring(self, state: str, parameters: JsonObject) -> None:
        for key in self.values(parameters, 'InstanceId'):
            self.instance(key)['Monitoring']['State'] = state

    def describe_credits(self, parameters: JsonObject) -> JsonObject:
        return {
            'instanceCreditSpecificationSet': [
                {'instanceId': key, **members_under(self.instance(key)['Settings'], 'CreditSpecification.')}
                for key in self.values(parameters, 'InstanceId')
            ]
        }

    def modify_credits(self, parameters: JsonObject) -> None:
        for change in items_of(parameters, 'InstanceCreditSpecification'):
            self.instance(change.get('InstanceId'))['Settings']['CreditSpecification.CpuCredits'] = (
                change.get('CpuCredits', 'standard')
            )

    def new_interface(self, parameters: JsonObject) -> JsonObject:
        key = element_text(self.original['CreateNetworkInterface'](parameters), 'networkInterfaceId')
        interface = self.interface(key)
        self.ec2._parse_tag_specs(parameters, 'network-interface', key)

        if requested := parameters.get('PrivateIpAddress') or parameters.get(
            'PrivateIpAddresses.1.PrivateIpAddress'
        ):
            interface['PrivateIpAddress'] = requested
        elif subnet := self.ec2._subnets.get(interface['SubnetId']):
            addresses = ipaddress.ip_network(subnet['CidrBlock'], strict=False)
            interface['PrivateIpAddress'] = str(addresses[secrets.randbelow(addresses.num_addresses)])

        if names := self.values(parameters, 'SecurityGroup'):
            interface['Groups'] = self.groups(names)
        return interface

    def groups(self, names: list[str]) -> list[JsonObject]:
        return [
            {'GroupId': key, 'GroupName': group['GroupName']}
            for key, group in self.ec2._security_groups.items()
            if key in names or group['GroupName'] in names
        ]

    def create_interface(self, parameters: JsonObject) -> Response:
        return self.ec2._xml(
            200,
            'CreateNetworkInterfaceResponse',
            self.ec2._eni_fields_xml(self.new_interface(parameters), 'networkInterface'),
        )

    def modify_interface(self, parameters: JsonObject) -> None:
        interface = self.interface(parameters.get('NetworkInterfaceId'))
        interface['Description'] = parameters.get('Description.Value', interface['Description'])
        if 'SourceDestCheck.Value' in parameters:
            interface['SourceDestCheck'] = parameters['SourceDestCheck.Value'] == 'true'
        if groups := self.values(parameters, 'SecurityGroupId') or self.values(parameters, 'GroupId'):
            interface['Groups'] = self.groups(groups)

        if (attachment := interface['Attachment']) and attachment['DeviceIndex'] == 0:
            self.instance(attachment['InstanceId']).update(
                SecurityGroups=interface['Groups'], SourceDestCheck=interface['SourceDestCheck']
            )

    def describe_filtered(self, table: JsonObject, id_member: str, parameters: JsonObject) -> Response:
        """MiniStack ignores these filters. Terraform would delete every interface when it deletes a subnet or
        a group."""
        filters = self.ec2._parse_filters(parameters)

        def matches(resource: JsonObject, name: str) -> bool:
            """The filter attachment.instance-id is for the member InstanceId of the resource or of a part of
            it."""
            member = name.rpartition('.')[2].title().replace('-', '')
            parts = resource, resource.get('Attachment') or {}, *resource.get('Groups', ())
            return any(
                fnmatch.fnmatchcase(str(part[member]), pattern)
                for part in parts
                if member in part
                for pattern in filters[name]
            )

        keys = [
            key
            for key in self.values(parameters, id_member) or table.keys()
            if key in table
            and self.ec2._resource_matches_tag_filters(key, filters)
            and all(name.startswith('tag') or matches(table[key], name) for name in filters)
        ]
        return self.original[parameters['Action']](
            {f'{id_member}.{number}': key for number, key in enumerate(keys or ['none'], 1)}
        )

    def describe_images(self, parameters: JsonObject) -> JsonObject:
        return {
            'imagesSet': images.find(
                self.values(parameters, 'ImageId'),
                self.values(parameters, 'Owner'),
                self.ec2._parse_filters(parameters),
            )
        }

    def import_key_pair(self, parameters: JsonObject) -> Response | JsonObject:
        # Unlike ImportKeyPair, it stores tags and refuses a duplicate.
        response = self.original['CreateKeyPair'](parameters)
        return self.ec2._key_pairs[parameters['KeyName']] if response[0] == 200 else response

    def describe_key_pairs(self, parameters: JsonObject) -> JsonObject:
        names = self.values(parameters, 'KeyName') or self.ec2._key_pairs.keys()
        pairs = [find(self.ec2._key_pairs, name, 'KeyPair') for name in names]
        return {'keySet': [{**pair, 'tagSet': self.ec2._tags.get(pair['KeyPairId'], [])} for pair in pairs]}

    def respond(
        self, operation: Callable[[JsonObject], Response | JsonObject | None], query: JsonObject
    ) -> Response:
        parameters = {name: self.ec2._p(query, name) for name in query}
        if parameters.get('DryRun') == 'true':
            return self.ec2._error(
                'DryRunOperation', 'Nothing was changed, because the DryRun flag is set.', 412
            )

        try:
            result = operation(parameters) or {'return': True}
        except Ec2Error as error:
            code, message = error.args
            return self.ec2._error(code, escape(message), 400)
        return (
            self.ec2._xml(200, parameters['Action'] + 'Response', to_xml(result))
            if isinstance(result, dict)
            else result
        )


def install(ec2: Module) -> None:
    """`ec2` is MiniStack's module."""
    instances, partial = Instances(ec2), functools.partial
    operations: dict[str, Callable[[JsonObject], Response | JsonObject | None]] = {
        'RunInstances': instances.run,
        'TerminateInstances': instances.terminate,
        'DescribeInstanceAttribute': instances.describe_attribute,
        'ModifyInstanceAttribute': instances.modify_attribute,
        'ModifyInstanceMetadataOptions': instances.modify_metadata_options,
        'MonitorInstances': partial(instances.set_monitoring, 'enabled'),
        'UnmonitorInstances': partial(instances.set_monitoring, 'disabled'),
        'DescribeInstanceCreditSpecifications': instances.describe_credits,
        'ModifyInstanceCreditSpecification': instances.modify_credits,
        'CreateNetworkInterface': instances.create_interface,
        'ModifyNetworkInterfaceAttribute': instances.modify_interface,
        'DescribeNetworkInterfaces': partial(
            instances.describe_filtered, ec2._network_interfaces, 'NetworkInterfaceId'
        ),
        'DescribeAddresses': partial(instances.describe_filtered, ec2._addresses, 'AllocationId'),
        'DescribeImages': instances.describe_images,
        'ImportKeyPair': instances.import_key_pair,
        'DescribeKeyPairs': instances.describe_key_pairs,
    }
    ec2._ACTION_MAP.update(
        {action: partial(instances.respond, operation) for action, operation in operations.items()}
    )

    random_ip, resolve_profile, volume_xml = (
        ec2._random_ip,
        ec2._resolve_iam_instance_profile,
        ec2._volume_inner_xml,
    )
    ec2._random_ip = lambda prefix: random_ip(prefix if prefix.startswith('10.') else PUBLIC_NETWORK)
    ec2._instance_xml = partial(instances.instance_xml, ec2._instance_xml)
    ec2._volume_inner_xml = lambda volume: (
        volume_xml(volume)
        + to_xml({name: volume[name] for name in ('Throughput', 'KmsKeyId') if volume.get(name)})
    )
    # Instance profiles are in the gateway's IAM.
    ec2._resolve_iam_instance_profile = lambda iam_arn, iam_name, **_: resolve_profile(
        iam_arn, iam_name, allow_missing=True
    )
