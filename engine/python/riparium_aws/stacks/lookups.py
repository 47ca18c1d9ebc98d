"""Sends the engine's reads of other services through the gateway, so that a template reveals nothing that its user may not read."""

import functools
import re
import urllib.parse

import jmespath
from botocore.exceptions import ClientError
from ministack.services import s3, secretsmanager, ssm

from riparium_aws.adapter.patching import replaces

from . import operation, store
from .template_engine import helpers, language, overrides

# For the functions of Rules: the operation that lists a parameter type, its result and the member with the ID.
RULE_TYPES = {
    'AWS::EC2::VPC::Id': ('describe_vpcs', 'Vpcs', 'VpcId'),
    'AWS::EC2::Subnet::Id': ('describe_subnets', 'Subnets', 'SubnetId'),
    'AWS::EC2::SecurityGroup::Id': ('describe_security_groups', 'SecurityGroups', 'GroupId'),
}


def call(subject, service, method, session=None, **parameters):
    """Raises ValueError, which the engine reports. Parameters that are None are left out."""
    session = session or operation.current.get().session
    try:
        with store.unlocked():
            return getattr(session.client(service), method)(
                **{name: value for name, value in parameters.items() if value is not None}
            )
    except ClientError as error:
        raise ValueError(f'Cannot read {subject}: {error}') from None


def read_object(bucket, key, version=None):
    response = call(
        f's3://{bucket}/{key}',
        's3',
        'get_object',
        operation.current.get().caller,
        Bucket=bucket,
        Key=key,
        VersionId=version,
    )
    with response['Body'] as body:
        if response['ContentLength'] > helpers.TEMPLATE_URL_MAX_BYTES:
            raise ValueError(f'Template may not exceed {helpers.TEMPLATE_URL_MAX_BYTES} bytes in size.')
        return body.read()


def s3_location(url):
    """The bucket, key and version in a path-style or virtual-hosted URL. Its host is never contacted."""
    parts = urllib.parse.urlsplit(url)
    path = urllib.parse.unquote(parts.path).lstrip('/')
    host = parts.hostname or ''
    virtual = re.match(r'(.+)\.s3[.-]', host) or re.fullmatch(r'(?!s3\.)(.+)\.localhost', host)
    if parts.scheme == 's3' or virtual:
        path = f'{virtual[1] if virtual else host}/{path}'

    bucket, _, key = path.partition('/')
    if not parts.scheme or not key:
        raise ValueError(
            f'{url} is not the URL of an S3 object. `aws cloudformation package` uploads local templates.'
        )
    return bucket, key, dict(urllib.parse.parse_qsl(parts.query)).get('versionId')


def read_document(_original, request, body_name, url_name, _label):
    body, url = helpers._p(request, body_name), helpers._p(request, url_name)
    return (read_object(*s3_location(url)).decode('utf-8-sig') if url and not body else body), None


def read_parameter(name, version=None, decrypt=False):
    selector = f'{name}:{version}' if version else name
    found = call(
        f'the SSM parameter {name}', 'ssm', 'get_parameters', Names=[selector], WithDecryption=decrypt
    )['Parameters']
    return found[0]['Value'] if found else None


def read_secret(secret, stage, version):
    response = call(
        f'the secret {secret}',
        'secretsmanager',
        'get_secret_value',
        SecretId=secret,
        VersionId=version,
        VersionStage=None if version else stage,
    )
    return response.get('SecretString')


def read_stack_output(arguments):
    if arguments.get('RoleArn') or arguments.get('Region', language.get_region()) != language.get_region():
        raise ValueError('Riparium supports Fn::GetStackOutput only within one account and region.')

    name = arguments['StackName']
    response = call(f'the stack {name}', 'cloudformation', 'describe_stacks', StackName=name)
    outputs = dict(jmespath.search('Stacks[].Outputs[].[OutputKey, OutputValue]', response))
    if arguments['OutputName'] not in outputs:
        raise ValueError(f'The stack {name} has no output {arguments["OutputName"]}.')
    return outputs[arguments['OutputName']]


def list_for_rule(_original, parameter_type):
    if parameter_type not in RULE_TYPES:
        raise ValueError(f'Riparium cannot look up {parameter_type} in Rules. Remove the rule.')
    method, result, identifier = RULE_TYPES[parameter_type]
    return {item[identifier]: item for item in call(parameter_type, 'ec2', method)[result]}, None


def read_for_rule(_original, parameter_type, identifier, attribute):
    item = language._rule_account_records(parameter_type)[0].get(identifier, {})
    values = item | {f'Tags.{tag["Key"]}': tag['Value'] for tag in item.get('Tags', [])}
    if item and attribute not in values and not attribute.startswith('Tags.'):
        raise ValueError(
            f'Riparium cannot look up {attribute} of {parameter_type} in Rules. Remove the rule.'
        )
    return values.get(attribute, '')


def only_for_stacks(replacement, original, *arguments, **options):
    """MiniStack's other services call the same functions."""
    return (replacement if operation.current.get(None) else original)(*arguments, **options)


def install():
    replaces(s3, '_get_object_data')(functools.partial(only_for_stacks, read_object))
    replaces(ssm, 'resolve_parameter_value')(functools.partial(only_for_stacks, read_parameter))
    replaces(secretsmanager, 'resolve_secret_string')(functools.partial(only_for_stacks, read_secret))
    overrides('_resolve_document')(read_document)
    overrides('_rule_account_records')(list_for_rule)
    overrides('_rule_attribute')(read_for_rule)
