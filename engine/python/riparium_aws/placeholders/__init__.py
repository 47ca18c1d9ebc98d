"""Placeholders that are created by direct calls, such as Terraform's.

MiniStack stores these resources. The gateway decides which calls arrive here, and keeps the account's list
from the header x-riparium-placeholders of the responses. See engine/aws/gateway/upstream/placeholders.h and
decision 0184.
"""

import json
from collections.abc import Awaitable, Callable

from riparium_aws.adapter.patching import Response
from riparium_aws.json_types import Json

Handler = Callable[..., Awaitable[Response]]
Listing = set[tuple[str, str]]  # Pairs of a CloudFormation type and an ID.

# MiniStack would name localhost, where a real database or server may listen. This name never resolves (RFC
# 2606).
HOST = 'placeholder.invalid'


class NotFound(Exception):
    """The arguments are AWS's error code, a message and the HTTP status."""


def by_type(placeholders: Listing) -> dict[str, list[str]]:
    result: dict[str, list[str]] = {}
    for kind, key in sorted(placeholders):
        result.setdefault('AWS::' + kind, []).append(key)
    return result


def reporting(handler: Handler, existing: Callable[[], Listing], is_global: bool = False) -> Handler:
    """Wraps a service's request handler. `existing` returns the (type, ID) pairs of the request's region, as
    a set."""

    async def handle_request(*request: Json, **options: Json) -> Response:
        before = existing()
        status, headers, body = await handler(*request, **options)
        after = existing()

        if after != before:
            changes = {
                'created': by_type(after - before),
                'deleted': by_type(before - after),
                'global': is_global,
            }
            headers = {**headers, 'x-riparium-placeholders': json.dumps(changes)}
        return status, headers, body

    return handle_request
