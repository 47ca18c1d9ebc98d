"""A change is saved before its response is sent, and a failed write becomes an error response."""

import contextlib
import contextvars
import json
import os
import pathlib
import re
from html import escape

from riparium_aws.json_types import JsonObject

# A crash that undoes a receipt only shows the message again. What is published is saved in the outbox.
UNSAVED_ACTION = re.compile(
    'Get|List|Describe|Query|Scan|BatchGet|TransactGet|ReceiveMessage|ChangeMessageVisibility|Publish'
)

# The failed writes of the current request. MiniStack catches exceptions, and would report success.
write_errors: contextvars.ContextVar[list[object]] = contextvars.ContextVar('write_errors')


def read_stored(path: pathlib.Path, version: int = 1, version_key: str = 'version') -> JsonObject:
    """Raises OSError if the file is damaged, or has a format version above `version`."""
    try:
        content = json.loads(path.read_text())
        stored_version = content.get(version_key, 1)
    except (AttributeError, ValueError) as error:
        raise OSError(f'{path} cannot be read: {error}. Restore or remove the file.') from error

    if not isinstance(stored_version, int) or stored_version > version:
        raise OSError(
            f'{path} was written by a newer Riparium (format version {stored_version}, this program reads up '
            f'to {version}). It was not changed. Update Riparium to open it.'
        )
    return dict(content)


def sync(path: pathlib.Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def write_atomically(path: pathlib.Path, text: str) -> None:
    """Returns once the file would survive a power loss. Raises OSError, and then also fails the request."""
    temporary = path.with_name(path.name + '.tmp')
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        temporary.write_text(text)
        sync(temporary)
        temporary.replace(path)
        sync(path.parent)
    except OSError as error:
        write_errors.get([]).append(error)
        with contextlib.suppress(OSError):
            temporary.unlink()
        raise


def must_save(
    service: str, method: str, path: str, headers: dict[str, str], body: bytes, query: JsonObject
) -> bool:
    is_read = method in ('GET', 'HEAD')
    if service == 's3':
        return not is_read
    if service == 'lambda':
        return not is_read and not re.search('/functions/[^/]+/(response-streaming-)?invocations/?$', path)

    action = headers.get('x-amz-target', '').rpartition('.')[2] or ''.join(query.get('Action', ''))
    if not action and (match := re.search(rb'(?:^|&)Action=(\w+)', body or b'')):
        action = match[1].decode()
    return not (UNSAVED_ACTION.match(action) if action else is_read)


def storage_failure(
    service: str, headers: dict[str, str], cause: object
) -> tuple[int, dict[str, str], bytes]:
    message = f'The AWS emulator could not write to its folder: {cause}. Free some disk space and try again.'
    if service == 'lambda' or 'x-amz-target' in headers:
        body = json.dumps({'__type': 'InternalFailure', 'message': message})
        return 500, {'Content-Type': 'application/json', 'x-amzn-ErrorType': 'InternalFailure'}, body.encode()

    error = f'<Error><Code>InternalError</Code><Message>{escape(message)}</Message></Error>'
    wrapper = {'s3': '{}', 'ec2': '<Response><Errors>{}</Errors></Response>'}.get(
        service, '<ErrorResponse>{}</ErrorResponse>'
    )
    return 500, {'Content-Type': 'application/xml'}, wrapper.format(error).encode()
