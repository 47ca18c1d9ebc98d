"""Sends the engine's reads of other services through the gateway, so that a template reveals nothing that its
user may not read."""

import re
import urllib.parse

import jmespath
from botocore.exceptions import ClientError

from riparium_aws.adapter.cloudformation import engine
from riparium_aws.adapter.patching import Original
from riparium_aws.json_types import Json, JsonObject

from . import operation, store
from .session import Session

# For the functions of Rules: the operation that lists a parameter type, its result and the member with the
# ID.
RULE_TYPES = {
    'AWS::EC2::VPC::Id': ('describe_vpcs', 'Vpcs', 'VpcId'),
    'AWS::EC2::Subnet::Id': ('describe_subnets', 'Subnets', 'SubnetId'),
    'AWS::EC2::SecurityGroup::Id': ('describe_security_groups', 'SecurityGroups', 'GroupId'),
}


def call(
    subject: str, service: str, method: str, session: Session | None = None, **parameters: Json
) -> JsonObject:
    """Raises ValueError, which the engine reports. Parameters that are None are left out."""
    session = session or operation.current.get().session
    try:
        with store.unlocked():
            return getattr(session.client(service), method)(
                **{name: value for name, value in parameters.items() if value is not None}
            )
    except ClientError as error:
        raise ValueError(f'Cannot read {subject}: {error}') from None


def read_object(bucket: str, key: str, version: str | None = None) -> bytes:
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
        if response['ContentLength'] > engine.MAX_DOCUMENT_BYTES:
            raise ValueError(f'Template may not exceed {engine.MAX_DOCUMENT_BYTES} bytes in size.')
        return body.read()


def s3_location(url: str) -> tuple[str, str, str | None]:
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


def read_text(url: str) -> str:
    return read_object(*s3_location(url)).decode('utf-8-sig')


def read_document(
    _original: Original, request: dict[str, str], body_name: str, url_name: str, _label: str
) -> tuple[str, None]:
    body, url = request.get(body_name, ''), request.get(url_name)
    return (read_text(url) if url and not body else body), None


def read_parameter(name: str, version: str | None = None, decrypt: bool = False) -> str | None:
    selector = f'{name}:{version}' if version else name
    found = call(
        f'the SSM parameter {name}', 'ssm', 'get_parameters', Names=[selector], WithDecryption=decrypt
    )['Parameters']
    return found[0]['Value'] if found else None


def read_secret(secret: str, stage: str, version: str | None) -> str | None:
    response = call(
        f'the secret {secret}',
        'secretsmanager',
        'get_secret_value',
        SecretId=secret,
        VersionId=version,
        VersionStage=None if version else stage,
    )
    return response.get('SecretString')


def read_stack_output(arguments: JsonObject) -> str:
    if arguments.get('RoleArn') or arguments.get('Region', engine.region()) != engine.region():
        raise ValueError('Riparium supports Fn::GetStackOutput only within one account and region.')

    name = arguments['StackName']
    response = call(f'the stack {name}', 'cloudformation', 'describe_stacks', StackName=name)
    outputs = dict(jmespath.search('Stacks[].Outputs[].[OutputKey, OutputValue]', response))
    if arguments['OutputName'] not in outputs:
        raise ValueError(f'The stack {name} has no output {arguments["OutputName"]}.')
    return outputs[arguments['OutputName']]


def list_for_rule(_original: Original, parameter_type: str) -> tuple[JsonObject, None]:
    if parameter_type not in RULE_TYPES:
        raise ValueError(f'Riparium cannot look up {parameter_type} in Rules. Remove the rule.')
    method, result, identifier = RULE_TYPES[parameter_type]
    return {item[identifier]: item for item in call(parameter_type, 'ec2', method)[result]}, None


def read_for_rule(_original: Original, parameter_type: str, identifier: str, attribute: str) -> Json:
    item = list_for_rule(_original, parameter_type)[0].get(identifier, {})
    values = item | {f'Tags.{tag["Key"]}': tag['Value'] for tag in item.get('Tags', [])}
    if item and attribute not in values and not attribute.startswith('Tags.'):
        raise ValueError(
            f'Riparium cannot look up {attribute} of {parameter_type} in Rules. Remove the rule.'
        )
    return values.get(attribute, '')


def only_for_stacks(replacement: Original, original: Original, *arguments: Json, **options: Json) -> Json:
    """MiniStack's other services call the same functions."""
    return (replacement if operation.current.get(None) else original)(*arguments, **options)
