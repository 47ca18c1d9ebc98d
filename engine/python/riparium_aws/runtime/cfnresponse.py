"""The module that CloudFormation adds to inline functions. See "cfn-response module" in its user guide."""

import json
import urllib.request
from typing import Any

SUCCESS = 'SUCCESS'
FAILED = 'FAILED'


def send(
    event: dict[str, Any],
    context: Any,
    responseStatus: str,
    responseData: object,
    physicalResourceId: str | None = None,
    noEcho: bool = False,
    reason: str | None = None,
) -> None:
    response = {name: event[name] for name in ('StackId', 'RequestId', 'LogicalResourceId')}
    response.update(
        Status=responseStatus,
        Data=responseData,
        NoEcho=noEcho,
        PhysicalResourceId=physicalResourceId or context.log_stream_name,
        Reason=reason or f'See the log group {context.log_group_name}.',
    )

    try:
        urllib.request.urlopen(
            urllib.request.Request(
                event['ResponseURL'], json.dumps(response).encode(), {'Content-Type': ''}, method='PUT'
            )
        ).close()
    except OSError as error:
        print(f'The response was not accepted: {error}')
