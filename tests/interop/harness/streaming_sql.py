"""SQL servers and a client of their REST API, for tests.

RIPARIUM_SQL_CLASSPATH replaces the installed component for SqlServer, to try classes that were compiled by
hand.
"""

import contextlib
import functools
import http.client
import json
import os
import pathlib
import signal
import subprocess
import urllib.parse

from harness import registries
from harness.server import CTL, Folder, Server, die_with_parent
from harness.waiting import until_equal

EARLIEST = {'auto.offset.reset': 'earliest'}
TIMEOUT_SECONDS = 300


@functools.cache
def install():
    """Installs the component `sql` into the cache that all tests share, and returns the value for
    XDG_CACHE_HOME.
    """
    cache = str(registries.COMPONENT_CACHE_HOME)
    result = subprocess.run(
        [CTL, 'components', 'install', 'sql'],
        env={**os.environ, 'XDG_CACHE_HOME': cache},
        capture_output=True,
        text=True,
        timeout=1500,
        check=False,
    )
    if 'Cannot download' in result.stderr or 'or later is needed' in result.stderr:
        registries.skip_or_fail(result.stderr)
    assert result.returncode == 0, result.stderr
    return cache


def class_path():
    if 'RIPARIUM_SQL_CLASSPATH' in os.environ:
        return os.environ['RIPARIUM_SQL_CLASSPATH']
    revisions = pathlib.Path(install(), 'riparium/components/sql/packages/sql').glob('*-[0-9a-f]*/')
    return f'{max(revisions, key=os.path.getmtime)}/*'


def eventually(probe, expected):
    """Polls until `probe` returns `expected`."""
    until_equal(probe, expected, TIMEOUT_SECONDS)


class QueryResult(contextlib.AbstractContextManager):
    """An open response of /query. Iterating gives the columns of each row, and raises if the query fails."""

    def __init__(self, response):
        assert response.status == 200, response.read()
        self.response = response
        self.header = self.read_element()['header']

    def read_element(self):
        for _ in range(TIMEOUT_SECONDS):  # An idle query sends an empty line each second.
            if line := self.response.readline().strip(b'[],\n'):
                return json.loads(line)
        raise AssertionError('the query sent nothing more')

    def __iter__(self):
        return self

    def __next__(self):
        element = self.read_element()
        if 'finalMessage' in element:
            raise StopIteration
        assert 'row' in element, element
        return element['row']['columns']

    def __exit__(self, *_):
        self.response.close()


class SqlClient:
    """Calls the REST API at `url` over HTTP/1.1."""

    def __init__(self, url):
        self.url = url

    def open(self, path, body=None, headers=None):
        """Sends a POST with bytes or JSON, or a GET without a body, and returns the unread response."""
        connection = http.client.HTTPConnection(
            urllib.parse.urlsplit(self.url).netloc, timeout=TIMEOUT_SECONDS
        )
        data = json.dumps(body).encode() if isinstance(body, dict) else body
        connection.request(
            'GET' if body is None else 'POST', path, data, {'Connection': 'close', **(headers or {})}
        )
        return connection.getresponse()

    def rest(self, path, body=None, headers=None):
        """Returns the JSON response. An error has the members error_code and message."""
        with self.open(path, body, headers) as response:
            return json.load(response)

    def execute(self, statements, properties=None):
        """Runs statements, which must succeed, and returns their entities."""
        entities = self.rest('/ksql', {'ksql': statements, 'streamsProperties': properties})
        assert isinstance(entities, list), entities
        return entities

    def query(self, statement, properties=None):
        """Returns a QueryResult when its header has arrived."""
        return QueryResult(self.open('/query', {'ksql': statement, 'streamsProperties': properties}))

    def rows(self, statement, properties=None):
        """Returns all rows of a query that ends."""
        with self.query(statement, properties) as result:
            return list(result)

    def queries(self):
        """Returns the entries of SHOW QUERIES by ID."""
        return {query['id']: query for query in self.execute('SHOW QUERIES;')[0]['queries']}


class SqlCluster(Server, SqlClient):
    """`ripariumctl serve --sql`, with `variables` added to its environment."""

    ready_seconds = TIMEOUT_SECONDS

    def __init__(self, *arguments, variables=None):
        super().__init__(
            '--sql', *arguments, environment={**os.environ, 'XDG_CACHE_HOME': install(), **(variables or {})}
        )

    @property
    def url(self):
        assert 'sql' in self.ready, self.ready
        return self.ready['sql']

    def servers(self):
        """Returns the SQL servers, with url, az, state, pid, restarts, memory_bytes and problem."""
        return json.loads(self.ctl('sql', 'servers', '-o', 'json'))

    def server_folder(self):
        """Returns the folder with the first server's state and native libraries."""
        return pathlib.Path(f'/proc/{self.servers()[0]["pid"]}/cwd').resolve(strict=True)


class SqlServer(Server, SqlClient):
    """A server process of its own, on a free port. start() after stop() or kill() keeps its state folder."""

    ready_seconds = TIMEOUT_SECONDS

    def __init__(self, bootstrap, properties=None):
        super().__init__()
        self.folder = Folder()
        self.state_dir = pathlib.Path(self.folder.path, 'state')
        settings = {
            'bootstrap.servers': bootstrap,
            'listeners': 'http://127.0.0.1:0',
            'ksql.streams.state.dir': self.state_dir,
            **(properties or {}),
        }
        file = pathlib.Path(self.folder.path, 'sql.properties')
        file.write_text(''.join(f'{name}={value}\n' for name, value in settings.items()))
        self.arguments = [
            'java',
            '-XX:TieredStopAtLevel=1',
            '-XX:+UseSerialGC',
            '-Xms32m',
            '-Xmx256m',
            '-XX:+ExitOnOutOfMemoryError',
            f'-Djava.io.tmpdir={self.folder.path}',
            '-cp',
            class_path(),
            'io.riparium.sql.SqlServer',
            str(file),
        ]

    def start(self):
        self.process = subprocess.Popen(
            self.arguments, stdout=subprocess.PIPE, stderr=self.log, preexec_fn=die_with_parent
        )
        line = self.read_line()
        assert line and line.startswith(b'SQL server is ready at '), self.stderr()
        self.url = line.split()[-1].decode()
        return self

    def __exit__(self, kind, *_):
        with self.folder, self.log:
            code = self.process.returncode or self.stop()
            if kind is not None:
                print(self.stderr()[-6000:])
            else:
                assert code in (128 + signal.SIGTERM, -signal.SIGKILL), (
                    f'exit {code}: {self.stderr()[-6000:]}'
                )
