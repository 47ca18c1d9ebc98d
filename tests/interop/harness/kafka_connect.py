"""Installs the component `connect` and its plugins into a cache under build/, which all tests share."""

import json
import os
import subprocess
import urllib.error
import urllib.request

from harness import registries
from harness.server import CTL, Server

CACHE_HOME = registries.COMPONENT_CACHE_HOME


def install(*names):
    """Installs the worker and these plugins of the catalogue if needed, and returns the value for
    XDG_CACHE_HOME.

    Only the first call for a name needs Maven Central. After a change of the Java sources, it compiles them
    again.
    """
    for name in 'connect', *names:
        result = subprocess.run(
            [CTL, 'connect', 'plugin', 'install', name],
            env={**os.environ, 'XDG_CACHE_HOME': str(CACHE_HOME)},
            capture_output=True,
            text=True,
            timeout=1500,
            check=False,
        )
        if 'Cannot download' in result.stderr or 'or later is needed' in result.stderr:
            registries.skip_or_fail(result.stderr)
        assert result.returncode == 0, result.stderr
    return str(CACHE_HOME)


class ConnectServer(Server):
    """`ripariumctl serve --connect`, with `plugins` installed and `variables` added to its environment."""

    ready_seconds = 400

    def __init__(self, *arguments, plugins=(), variables=None):
        super().__init__(
            '--connect',
            *arguments,
            environment={**os.environ, 'XDG_CACHE_HOME': install(*plugins), **(variables or {})},
        )

    def rest(self, method, path, body=None):
        """Returns the JSON response of Connect's REST API.
        An error has the members error_code and message.
        """
        assert 'connect' in self.ready, self.ready
        request = urllib.request.Request(
            self.ready['connect'] + path,
            None if body is None else json.dumps(body).encode(),
            {'Content-Type': 'application/json'},
            method=method,
        )

        try:
            response = urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=120)
        except urllib.error.HTTPError as error:
            response = error
        with response:
            return json.loads(response.read() or 'null')

    def create(self, name, config):
        response = self.rest('PUT', f'/connectors/{name}/config', config)
        assert 'error_code' not in response, response

    def workers(self):
        """Returns the workers of all groups, with id, url, az, state, pid, restarts, memory_bytes and
        problem.
        """
        return [
            worker
            for group in json.loads(self.ctl('connect', 'workers', '-o', 'json'))
            for worker in group['workers']
        ]
