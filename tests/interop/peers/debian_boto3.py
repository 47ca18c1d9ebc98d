"""The distribution's boto3 behind the words of ../msk_sdks_test.py. It is older than AWS_ENDPOINT_URL."""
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
        answer = getattr(kafka, botocore.xform_name(name))(**parameters)
        print('ok', quote_plus(json.dumps(answer, default=lambda it: base64.b64encode(it).decode() if isinstance(it, bytes) else str(it))), flush=True)
    except (AttributeError, botocore.exceptions.ParamValidationError):
        print('missing', flush=True)
