"""Makes up an AMI for every look-up. Nothing is stored, and the same look-up always finds the same ID. Pure
functions."""

import fnmatch
import hashlib
import json
import re

from riparium_aws.json_types import JsonObject

ROOT_DEVICE = '/dev/xvda'
AMAZON_ACCOUNT = '137112412989'
# Terraform applies name_regex itself, so a look-up finds a realistic name where it can.
COMMON_NAMES = (
    'al2023-ami-2023.6.20250101.0-kernel-6.1-x86_64',
    'al2023-ami-2023.6.20250101.0-kernel-6.1-arm64',
    'amzn2-ami-hvm-2.0.20250101.0-x86_64-gp2',
    'amzn2-ami-hvm-2.0.20250101.0-x86_64-ebs',
    'amzn2-ami-kernel-5.10-hvm-2.0.20250101.0-x86_64-gp2',
    'amzn2-ami-ecs-hvm-2.0.20250101-x86_64-ebs',
    'ubuntu/images/hvm-ssd-gp3/ubuntu-noble-24.04-amd64-server-20250101',
    'ubuntu/images/hvm-ssd/ubuntu-jammy-22.04-amd64-server-20250101',
    'ubuntu/images/hvm-ssd/ubuntu-focal-20.04-amd64-server-20250101',
    'debian-12-amd64-20250101-1',
)


def image_id(name: str) -> str:
    return 'ami-0' + hashlib.sha256(name.encode()).hexdigest()[:16]


def name_matching(pattern: str) -> str:
    return next(
        (name for name in COMMON_NAMES if fnmatch.fnmatchcase(name, pattern)), re.sub(r'[*?]', '0', pattern)
    )


def find(ids: list[str], owners: list[str], filters: dict[str, list[str]]) -> list[JsonObject]:
    """Returns the items of a DescribeImages response. `filters` maps names to lists of values."""
    wanted = {name: values[0] for name, values in filters.items() if values}
    tags = [
        {'key': name.removeprefix('tag:'), 'value': value}
        for name, value in wanted.items()
        if name.startswith('tag:')
    ]
    owner = next((owner for owner in owners if owner.isdigit()), wanted.get('owner-id', AMAZON_ACCOUNT))

    if ids := ids or filters.get('image-id', []):
        names = dict.fromkeys(ids, 'placeholder')
    elif 'name' in wanted or tags:
        name = name_matching(wanted.get('name', 'placeholder'))
        names = {image_id(name): name}
    else:
        names = {image_id(name): name for name in COMMON_NAMES}

    root_volume = {'volumeSize': 8, 'volumeType': 'gp3', 'deleteOnTermination': True, 'encrypted': False}
    return [
        {
            'imageId': key,
            'name': name,
            'description': 'A placeholder of Riparium',
            'imageOwnerId': owner,
            'imageState': 'available',
            'imageType': 'machine',
            'creationDate': '2025-01-01T00:00:00.000Z',
            'virtualizationType': 'hvm',
            'tagSet': tags,
            'architecture': wanted.get('architecture', 'arm64' if 'arm64' in name else 'x86_64'),
            'rootDeviceType': 'ebs',
            'rootDeviceName': ROOT_DEVICE,
            'blockDeviceMapping': [{'deviceName': ROOT_DEVICE, 'ebs': root_volume}],
        }
        for key, name in names.items()
    ]


def public_parameter(name: str, region: str) -> JsonObject | None:
    """Returns one of the parameters in which AWS publishes AMIs, or None for any other name."""
    if not re.match(r'/aws/service/(ami-|debian/|suse/|.*/(ami-id|image_id|recommended)$)', name or ''):
        return None

    value = image_id(name.removesuffix('/image_id'))
    if name.endswith('/recommended'):
        value = json.dumps({'image_id': value, 'image_name': 'placeholder'})
    return {
        'Name': name,
        'Type': 'String',
        'Value': value,
        'Version': 1,
        'LastModifiedDate': 1735689600,
        'ARN': f'arn:aws:ssm:{region}::parameter{name}',
    }
