"""Keeps the values of NoEcho parameters and dynamic references from those who may only read or update a
stack."""

import hashlib
import json

from riparium_aws.adapter.cloudformation.engine import Stack, StackKey
from riparium_aws.adapter.patching import Original
from riparium_aws.json_types import Json, JsonObject

from . import operation

MASK = '****'
MIN_MASKED_LENGTH = 4  # A shorter value is part of too many words.
DIGEST = 'digest of the properties'  # Stored with the values of a resource's references.


def masked(text: str) -> str:
    """For the error of a service, which may quote the value that it has rejected."""
    current = operation.current.get()
    values = current.secrets | {
        parameter['Value'] for parameter in current.parameters.values() if parameter['NoEcho']
    }
    for value in sorted(values, key=len, reverse=True):
        if len(value) >= MIN_MASKED_LENGTH:
            text = text.replace(value, MASK)
    return text


def forget(stack: Stack) -> None:
    """A deleted stack can still be described, so its file stays."""
    for parameter in stack[StackKey.PARAMETERS].values():
        if parameter['NoEcho']:
            parameter['Value'] = MASK
    for parameter in stack['Parameters']:
        if parameter['NoEcho']:
            parameter['ParameterValue'] = MASK
    stack.pop(StackKey.FAILED_OPERATION, None)


def resolve_references(
    original: Original, properties: JsonObject, previous: JsonObject | None, **options: Json
) -> tuple[JsonObject, dict[str, str]]:
    """The engine reuses a secret even if a parameter changes the resource, so a caller who may not read it
    could redirect it."""
    digest = hashlib.sha256(json.dumps(properties, sort_keys=True, default=str).encode()).hexdigest()
    resolved, values = original(
        properties, previous if previous and previous.get(DIGEST) == digest else None, **options
    )

    operation.current.get().secrets.update(
        value for reference, value in values.items() if not reference.startswith('{{resolve:ssm:')
    )
    return resolved, values and {**values, DIGEST: digest}
