"""Stores the workspaces of Amazon Managed Grafana and Prometheus, which MiniStack lacks. Nothing runs."""

import time
import urllib.parse
import uuid
from collections.abc import Callable

from ..json_types import JsonObject
from . import HOST, NotFound


class Workspaces:
    """The REST operations that the two services share."""

    TABLES = ('workspaces',)

    def __init__(self, arn: Callable[[str, str], str], workspaces: JsonObject) -> None:
        self.arn = arn
        self.workspaces = workspaces

    def create(self, request: JsonObject) -> JsonObject:
        raise NotImplementedError

    def find(self, key: str) -> JsonObject:
        if key not in self.workspaces:
            raise NotFound('ResourceNotFoundException', f'The workspace {key} does not exist.', 404)
        return self.workspaces[key]

    def handle(self, operation: str, request: JsonObject) -> JsonObject:
        """`operation` is the method and the path, such as "GET /workspaces"."""
        method, _, path = urllib.parse.unquote(operation).partition(' ')
        match method, *path.strip('/').split('/'):
            case 'POST', 'workspaces':
                return self.create({'tags': {}} | request)
            case 'GET', 'workspaces':
                return {'workspaces': list(self.workspaces.values())}
            case 'GET', 'workspaces', key:
                return {'workspace': self.find(key)}
            case 'GET', 'workspaces', key, 'configuration':
                return {'configuration': self.find(key).get('configuration', '{}')}
            case 'GET', 'workspaces', key, 'logging':
                raise NotFound('ResourceNotFoundException', f'The workspace {key} writes no logs.', 404)
            case 'GET', 'tags', *_, key:
                return {'tags': self.find(key)['tags']}
            case 'DELETE', 'workspaces', key:
                self.find(key)
                return {'workspace': self.workspaces.pop(key)}
        raise NotFound(
            'UnsupportedOperation', 'A placeholder workspace can only be created, read and deleted.', 400
        )


class Prometheus(Workspaces):
    def create(self, request: JsonObject) -> JsonObject:
        key = f'ws-{uuid.uuid4()}'
        self.workspaces[key] = request | {
            'workspaceId': key,
            'arn': self.arn('aps', f'workspace/{key}'),
            'status': {'statusCode': 'ACTIVE'},
            'createdAt': time.time(),
            'prometheusEndpoint': f'https://{HOST}/workspaces/{key}/',
        }
        return self.workspaces[key]


class Grafana(Workspaces):
    # The members whose names in a description are not those in the request.
    RENAMED = {
        'workspaceName': 'name',
        'workspaceDescription': 'description',
        'workspaceDataSources': 'dataSources',
        'workspaceNotificationDestinations': 'notificationDestinations',
        'workspaceOrganizationalUnits': 'organizationalUnits',
    }

    def create(self, request: JsonObject) -> JsonObject:
        key = f'g-{uuid.uuid4().hex[:10]}'
        given = {self.RENAMED.get(name, name): value for name, value in request.items()}
        self.workspaces[key] = {
            'dataSources': [],
            'grafanaVersion': '10.4',
            **given,
            'id': key,
            'status': 'ACTIVE',
            'endpoint': HOST,
            'created': time.time(),
            'modified': time.time(),
            'authentication': {'providers': request['authenticationProviders']},
        }
        return {'workspace': self.workspaces[key]}
