"""A peer for ../msk/msk_sdks_test.py that uses Debian's boto3, which is too old to read AWS_ENDPOINT_URL
itself.
"""

import base64
import json
import os
import sys
from urllib.parse import quote_plus, unquote_plus

import boto3
import botocore

kafka = boto3.client('kafka', endpoint_url=os.environ['AWS_ENDPOINT_URL'])
for line in sys.stdin:
    name, parameters = line.split()
    parameters = json.loads(unquote_plus(parameters))
    if 'ServerProperties' in parameters:
        parameters['ServerProperties'] = base64.b64decode(parameters['ServerProperties'])
    try:
        response = getattr(kafka, botocore.xform_name(name))(**parameters)
        print(
            'ok',
            quote_plus(
                json.dumps(
                    response,
                    default=lambda item: (
                        base64.b64encode(item).decode() if isinstance(item, bytes) else str(item)
                    ),
                )
            ),
            flush=True,
        )
    except (AttributeError, botocore.exceptions.ParamValidationError):
        print('missing', flush=True)
