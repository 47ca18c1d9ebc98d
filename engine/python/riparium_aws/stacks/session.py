"""Calls the gateway with the credentials of a caller or a service role. They are only ever in memory. Calls
block."""

import json
import os
import threading

import botocore.config
import botocore.session
from botocore import auth, awsrequest, credentials, httpsession
from botocore.client import BaseClient
from botocore.exceptions import ClientError
from botocore.model import OperationModel

from riparium_aws.json_types import Json, JsonObject

# A retry could create a resource twice. A custom resource's function may run for 15 minutes.
CONFIG = botocore.config.Config(
    retries={'total_max_attempts': 1},
    read_timeout=960,
    s3={'addressing_style': 'path'},
    inject_host_prefix=False,
)
READ_PREFIXES = ('Describe', 'Get', 'Head', 'List')

_factory = botocore.session.Session()  # Shared, because it caches the service models.
_factory_lock = threading.Lock()


class Session:
    def __init__(self, keys: dict[str, str], region: str) -> None:
        self._keys = credentials.Credentials(
            keys['accessKeyId'], keys['secretAccessKey'], keys.get('sessionToken') or None
        )
        self._region = region
        self._url = os.environ['AWS_ENDPOINT_URL']
        self._clients: dict[str, BaseClient] = {}
        self.write_count = 0  # The calls that may have changed something.

    def client(self, service: str) -> BaseClient:
        with _factory_lock:
            if service not in self._clients:
                self._clients[service] = _factory.create_client(
                    service,
                    self._region,
                    endpoint_url=self._url,
                    config=CONFIG,
                    aws_access_key_id=self._keys.access_key,
                    aws_secret_access_key=self._keys.secret_key,
                    aws_session_token=self._keys.token,
                )
                events = self._clients[service].meta.events
                events.register('before-call', self._count_write)
                events.register('after-call', self._discount_refusal)
            return self._clients[service]

    def _count_write(self, model: OperationModel, **_: object) -> None:
        if not model.name.startswith(READ_PREFIXES):
            self.write_count += 1

    def _discount_refusal(
        self, model: OperationModel, http_response: awsrequest.AWSResponse, **_: object
    ) -> None:
        if not model.name.startswith(READ_PREFIXES) and 400 <= http_response.status_code < 500:
            self.write_count -= 1

    def riparium(self, operation: str, /, **parameters: Json) -> JsonObject:
        """Calls an operation that only Riparium has. Raises ClientError."""
        headers = {'X-Amz-Target': f'Riparium.{operation}', 'Content-Type': 'application/x-amz-json-1.1'}
        request = awsrequest.AWSRequest('POST', self._url, headers, json.dumps(parameters))
        auth.SigV4Auth(self._keys, 'riparium', self._region).add_auth(request)

        response = httpsession.URLLib3Session().send(request.prepare())
        result = json.loads(response.content or '{}')
        if response.status_code != 200:
            error = {
                'Code': result.get('__type', ''),
                'Message': result.get('message') or result.get('Message'),
            }
            raise ClientError(
                {'Error': error, 'ResponseMetadata': {'HTTPStatusCode': response.status_code}}, operation
            )
        return result

    def assume(self, role_arn: str) -> 'Session':
        return Session(self.riparium('GetStackCredentials', roleArn=role_arn), self._region)
