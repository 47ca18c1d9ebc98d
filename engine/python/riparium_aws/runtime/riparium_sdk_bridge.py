"""Makes the calls of aws_sdk.js with botocore. Each request and response is a line of JSON."""

import base64
import concurrent.futures
import datetime
import functools
import json
import os
import sys
import threading
from typing import Any, TypeAlias

import botocore.config
import botocore.session
from botocore import xform_name

JsonObject: TypeAlias = dict[str, Any]  # This script runs outside the package.

session = botocore.session.Session()
lock = threading.Lock()  # Guards the session and the output.
current = threading.local()


def add_headers(params: JsonObject, **_: object) -> None:
    params['headers'].update(current.headers)


def drop_unknown_members(params: JsonObject, model: Any, **_: object) -> None:
    """As the SDK for JavaScript does."""
    known = model.input_shape.members if model.input_shape else ()
    for name in [name for name, value in params.items() if name not in known or value is None]:
        del params[name]


@functools.lru_cache
def client_for(
    service: str, region: str, endpoint: str | None, key: str | None, secret: str | None, token: str | None
) -> Any:
    return session.create_client(
        service,
        region,
        endpoint_url=endpoint,
        aws_access_key_id=key,
        aws_secret_access_key=secret,
        aws_session_token=token,
        config=botocore.config.Config(read_timeout=960, parameter_validation=False),
    )


def with_metadata(response: JsonObject) -> JsonObject:
    metadata = response.pop('ResponseMetadata', {})
    return {
        **response,
        '$metadata': {
            'httpStatusCode': metadata.get('HTTPStatusCode'),
            'requestId': metadata.get('RequestId'),
        },
    }


def call(request: JsonObject) -> JsonObject | list[JsonObject]:
    keys = request.get('credentials') or {}
    with lock:
        client = client_for(
            request['service'],
            request['region'],
            request.get('endpoint'),
            *map(keys.get, ('accessKeyId', 'secretAccessKey', 'sessionToken')),
        )
    current.headers = request['headers']

    name = xform_name(request['name'])
    if request['kind'] == 'waiter':
        client.get_waiter(name).wait(**request['input'])
        return {'state': 'SUCCESS'}
    if request['kind'] == 'paginator':
        return [with_metadata(page) for page in client.get_paginator(name).paginate(**request['input'])]
    return with_metadata(getattr(client, name)(**request['input']))


def encode(value: Any) -> JsonObject:
    if isinstance(value, datetime.datetime):
        return {'$date': value.isoformat()}
    return {'$bytes': base64.b64encode(value if isinstance(value, bytes) else value.read()).decode()}


def decode(members: JsonObject) -> JsonObject | bytes:
    return base64.b64decode(members['$bytes']) if '$bytes' in members else members


def respond(request: JsonObject) -> None:
    try:
        line = json.dumps({'id': request['id'], 'output': call(request)}, default=encode)
    except Exception as error:
        response = with_metadata(getattr(error, 'response', None) or {})
        details = response.pop('Error', {})
        code = {'404': 'NotFound'}.get(details.get('Code'), details.get('Code'))
        name = code if type(error).__name__ == 'ClientError' else type(error).__name__
        line = json.dumps(
            {
                'id': request['id'],
                'error': {
                    **response,
                    'name': name,
                    'Code': code,
                    'message': details.get('Message', str(error)),
                },
            },
            default=str,
        )

    with lock:
        print(line, flush=True)


def main() -> None:
    session.register('before-call', add_headers)
    session.register('provide-client-params', drop_unknown_members)

    executor = concurrent.futures.ThreadPoolExecutor(10)
    for line in sys.stdin:
        executor.submit(respond, json.loads(line, object_hook=decode))
    os._exit(0)  # The function has ended, so nobody waits for the remaining calls.


if __name__ == '__main__':
    main()
