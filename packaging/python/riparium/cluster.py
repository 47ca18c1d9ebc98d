"""A wrapper of `ripariumctl run`, which deletes its cluster when this process ends, even by SIGKILL."""

from __future__ import annotations

import json
import os
import runpy
import subprocess
import tempfile
import uuid
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, Literal

from .cli import RipariumError, executable

Listener = Literal['plaintext', 'tls', 'mtls', 'scram', 'sasl_plaintext', 'iam']
# The variables by which ripariumctl and applications find a cluster, and their keys in the JSON line.
_VARIABLES = {
    'KAFKA_BOOTSTRAP_SERVERS': 'bootstrap',
    'RIPARIUM_DATA_DIR': 'data_dir',
    'SCHEMA_REGISTRY_URL': 'schema_registry',
    'KAFKA_CONNECT_URL': 'connect',
    'KSQL_URL': 'sql',
}


def _flags(**options: object) -> list[str]:
    """Turns client_id='a' into --client-id a, True into a switch, and a list into a repeated option. None and
    False are left out.
    """
    words = []
    for name, given in options.items():
        for value in given if isinstance(given, (list, tuple)) else [given]:
            if value is not None and value is not False:
                words += ['--' + name.replace('_', '-')] + ([] if value is True else [str(value)])
    return words


def _config_flags(config: Mapping[str, object] | None) -> list[str]:
    return [
        f'--config={key}={str(value).lower() if isinstance(value, bool) else value}'
        for key, value in (config or {}).items()
    ]


def _run_scenario(
    scenario: str | os.PathLike[str],
    command: Sequence[object],
    args: Sequence[str],
    options: Mapping[str, object],
    environment: Mapping[str, str],
) -> str:
    __tracebackhide__ = True  # pytest then shows the summary without this source.
    if isinstance(command, str) or isinstance(args, str):
        raise TypeError("command and args are lists, as in ['python3', 'billing.py'].")

    options = {'report': f'scenario-report/{Path(scenario).stem}-{uuid.uuid4().hex[:8]}', **options}
    with subprocess.Popen(
        [
            executable(),
            'scenario',
            'run',
            os.fspath(scenario),
            *_flags(**options),
            *args,
            '--',
            *map(str, command),
        ],
        env=environment,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        errors='replace',
    ) as process:
        try:
            summary = process.communicate()[0]
        finally:
            process.terminate()  # After an interrupt, SIGKILL would not let it heal the faults.

    if process.returncode == 1:
        raise AssertionError(summary)
    if process.returncode != 0:
        raise RipariumError(summary)
    return summary


def run_scenario(
    scenario: str | os.PathLike[str],
    command: Sequence[object] = (),
    *,
    args: Sequence[str] = (),
    **options: object,
) -> str:
    """Runs a built-in scenario or a file on a new cluster with Kafka's timings, and returns its summary.

    `command` starts the application. `options` are those of `ripariumctl scenario run`, as in
    input_topic='orders' or output_topic=['invoices', 'refunds']. A failed check raises AssertionError with
    the summary and the report's path. An invalid run, such as one that compared no records, raises
    RipariumError.
    """
    return _run_scenario(scenario, command, args, options, os.environ)


class Cluster:
    """A running cluster. Use it in a `with` statement, or call close().

    The parameters are the options of `ripariumctl run`. A topic is written as 'orders:6', and `args` passes
    any other option.
    """

    def __init__(
        self,
        preset: Literal['single', 'dev', 'ha', 'ha6'] | None = None,
        *,
        file: str | os.PathLike[str] | None = None,
        snapshot: str | os.PathLike[str] | None = None,
        topics: Sequence[str] = (),
        listeners: Sequence[Listener] = (),
        config: Mapping[str, object] | None = None,
        schema_registry: bool = False,
        aws: bool = False,
        aws_identity: str | None = None,
        args: Sequence[str] = (),
    ) -> None:
        if any(isinstance(value, str) for value in (topics, listeners, args)):
            raise TypeError("topics, listeners and args are lists, as in topics=['orders:6'].")

        options = _flags(
            preset=preset,
            file=file,
            snapshot=snapshot,
            listeners=','.join(listeners) or None,
            schema_registry=schema_registry,
            aws=aws,
            aws_identity=aws_identity,
        )
        self._program = executable()
        self._stderr = tempfile.TemporaryFile('a+', errors='replace')

        # In a session of its own, the cluster survives a Ctrl+C that is meant for a debugger.
        self._process = subprocess.Popen(
            [
                self._program,
                'run',
                *options,
                *(f'--topic={topic}' for topic in topics),
                *_config_flags(config),
                *args,
            ],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=self._stderr,
            start_new_session=True,
        )

        try:
            assert self._process.stdout
            line = self._process.stdout.readline()
            if not line:
                raise RipariumError(f'The cluster did not start.\n{self._error_output()}')
        except BaseException:
            self.close()
            raise

        self.info: dict[str, Any] = json.loads(line)
        """The JSON line of `ripariumctl run`."""
        self.bootstrap_servers: str = self.info['bootstrap']
        self.data_dir = Path(self.info['data_dir'])
        self.environment: dict[str, str | None] = {
            'RIPARIUM_CONTEXT': None,
            **{name: self.info.get(key) for name, key in _VARIABLES.items()},
            **self.info.get('environment', {}),
        }
        """The variables that direct an application to this cluster. Those that are None must be unset."""

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """Deletes the cluster, and waits until it is gone."""
        with self._stderr, self._process:
            self._process.terminate()  # A forked child of the test may be keeping standard input open.

    def confluent_config(self, listener: Listener = 'plaintext') -> dict[str, Any]:
        """Returns settings for confluent-kafka. 'iam' needs aws-msk-iam-sasl-signer-python, and `environment`
        in os.environ.
        """
        return self._client_config(listener, 'confluent_config.py', 'bootstrap.servers')

    def kafka_python_config(self, listener: Listener = 'plaintext') -> dict[str, Any]:
        """Like confluent_config(), but returns keyword arguments for kafka-python."""
        return self._client_config(listener, 'kafka_config.py', 'bootstrap_servers')

    def ctl(self, *args: object, stdin: str = '') -> str:
        """Runs any ripariumctl command on this cluster and returns its output. Raises RipariumError if it
        fails.
        """
        environment = self._process_environment()
        done = subprocess.run(
            [self._program, *map(str, args)],
            input=stdin,
            env=environment,
            capture_output=True,
            errors='replace',
            check=False,
        )
        if done.returncode != 0:
            raise RipariumError(done.stderr.strip() or done.stdout)
        return done.stdout

    def create_topic(
        self,
        name: str,
        partitions: int | None = None,
        replication_factor: int | None = None,
        config: Mapping[str, object] | None = None,
    ) -> None:
        self.ctl(
            'topic',
            'create',
            name,
            *_flags(partitions=partitions, replication_factor=replication_factor),
            *_config_flags(config),
        )

    def kill_broker(self, broker: int) -> None:
        """Ends a broker as a crash would."""
        self.ctl('fault', 'broker', 'kill', broker)

    def stop_broker(self, broker: int) -> None:
        """Stops a broker with a controlled shutdown."""
        self.ctl('fault', 'broker', 'stop', broker)

    def start_broker(self, broker: int) -> None:
        self.ctl('fault', 'broker', 'start', broker)

    def freeze_broker(self, broker: int) -> None:
        """Pauses a broker until heal(). Its connections stay open."""
        self.ctl('fault', 'broker', 'freeze', broker)

    def cut_az(self, az: str) -> None:
        """Isolates an AZ, such as 'b', from the other AZs and from clients until heal()."""
        self.ctl('fault', 'az', 'cut', az)

    def fail_requests(
        self, api: str, error: str, *, topic: str | None = None, every: int | None = None
    ) -> None:
        """Responds to an API, such as 'Produce', with an error, such as 'NOT_ENOUGH_REPLICAS',
        until heal().
        """
        self.ctl('fault', 'rule', 'create', *_flags(api=api, error=error, topic=topic, every=every))

    def delay_requests(self, api: str, milliseconds: int, *, topic: str | None = None) -> None:
        """Delays the requests of an API until heal()."""
        self.ctl('fault', 'rule', 'create', *_flags(api=api, delay=f'{milliseconds}ms', topic=topic))

    def heal(self) -> None:
        """Clears all injected faults."""
        self.ctl('fault', 'heal')

    def run_scenario(
        self,
        scenario: str | os.PathLike[str],
        command: Sequence[object] = (),
        *,
        args: Sequence[str] = (),
        **options: object,
    ) -> str:
        """Like riparium.run_scenario(), but on this cluster. Without `command`, the application must already
        be running.
        """
        return _run_scenario(
            scenario,
            command,
            args,
            {'allow_changes': True, **options, 'data_dir': self.data_dir},
            self._process_environment(),
        )

    def log(self, lines: int = 200) -> str:
        """Returns the end of the cluster's log, or its error output if it no longer responds."""
        try:
            return self.ctl('logs', '--tail', lines)
        except RipariumError as error:
            return f'{error}\n{self._error_output()}'

    def _process_environment(self) -> dict[str, str]:
        return {
            name: value for name, value in {**os.environ, **self.environment}.items() if value is not None
        }

    def _error_output(self) -> str:
        if self._stderr.closed:
            return ''
        self._stderr.seek(0)
        return self._stderr.read()

    def _client_config(self, listener: Listener, file: str, bootstrap_key: str) -> dict[str, Any]:
        listeners = self.info.get('listeners', {'plaintext': self.bootstrap_servers})
        if listener not in listeners:
            raise RipariumError(
                f'The listener {listener} is not open. Add it to `listeners`, or use one of: '
                f'{", ".join(listeners)}.'
            )
        if listener == 'plaintext':
            return {bootstrap_key: listeners[listener]}
        return dict(runpy.run_path(str(self.data_dir / 'clients' / listener / file))['config'])
