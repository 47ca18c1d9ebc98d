"""An execution environment: a function's files, its process and its Runtime API."""

import contextlib
import dataclasses
import io
import os
import pathlib
import select
import signal
import subprocess
import tempfile
import threading
import zipfile

from riparium_aws.functions import runtimes
from riparium_aws.functions.runtime_api import Invocation, Outcome, RuntimeApi, failure

MAX_LOG_BYTES = 256_000

# A program cannot run (ETXTBSY) while a starting process still shares the descriptor that wrote it.
start_lock = threading.Lock()


@dataclasses.dataclass(frozen=True)
class Deployment:
    """What a process cannot change once it has started. Equal deployments can share an environment."""

    name: str
    revision: str
    identity: str
    runtime: str
    handler: str
    variables: dict[str, str]
    code: bytes
    layers: list[bytes]
    credentials: dict[str, str] = dataclasses.field(compare=False)
    expires_at: float = dataclasses.field(compare=False)


def extract(archive: bytes, folder: pathlib.Path) -> None:
    with zipfile.ZipFile(io.BytesIO(archive)) as files:
        for member in files.infolist():
            path = files.extract(member, folder)
            if (member.external_attr >> 16) & 0o111:
                os.chmod(path, 0o700)


class Output:
    """Keeps the end of what is written to a pipe. It closes the pipe after the last writer has."""

    def __init__(self, descriptor: int) -> None:
        os.set_blocking(descriptor, False)
        self.pipe = io.FileIO(descriptor)
        self.tail = b''
        self.lock = threading.Lock()
        threading.Thread(target=self.follow, daemon=True).start()

    def follow(self) -> None:
        poller = select.poll()
        poller.register(self.pipe, select.POLLIN)
        while not self.pipe.closed:
            poller.poll()
            with self.lock:
                if not self.read_available():
                    self.pipe.close()

    def read_available(self) -> bool:
        """Returns False at the end of the pipe."""
        part = b'' if self.pipe.closed else self.pipe.read(MAX_LOG_BYTES)
        self.tail = (self.tail + (part or b''))[-MAX_LOG_BYTES:]
        return part != b''

    def take(self) -> str:
        with self.lock:
            self.read_available()
            tail, self.tail = self.tail, b''
        return tail.decode(errors='replace').rstrip('\n')


class Environment:
    """Used by one thread at a time, which must call close() even if start() fails."""

    def __init__(self, deployment: Deployment) -> None:
        self.deployment = deployment
        self.resources = contextlib.ExitStack()

    def start(self) -> None:
        deployment = self.deployment
        folder = self.resources.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True))
        task, layers = pathlib.Path(folder, 'task'), pathlib.Path(folder, 'opt')
        self.api = self.resources.enter_context(contextlib.closing(RuntimeApi()))

        variables = {
            **deployment.variables,
            **deployment.credentials,
            **runtimes.search_paths(deployment.variables, layers),
            'AWS_LAMBDA_RUNTIME_API': f'127.0.0.1:{self.api.server_address[1]}',
            'LAMBDA_TASK_ROOT': str(task),
            '_HANDLER': deployment.handler,
        }

        with start_lock:
            extract(deployment.code, task)
            for layer in deployment.layers:
                extract(layer, layers)
            command = runtimes.prepare_command(deployment.runtime, deployment.handler, task, layers)
            self.spawn(command, task, variables)

    def spawn(self, command: list[str], task: pathlib.Path, variables: dict[str, str]) -> None:
        reader, writer = os.pipe()
        self.output = Output(reader)
        with open(writer, 'wb') as log:
            process = subprocess.Popen(
                command,
                cwd=task,
                env=variables,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )

        self.api.serve(process.pid)
        watcher = threading.Thread(target=self.report_exit, args=(process.pid,), daemon=True)
        watcher.start()

        @self.resources.callback
        def stop() -> None:
            os.killpg(process.pid, signal.SIGKILL)
            watcher.join()
            process.wait()

    def report_exit(self, pid: int) -> None:
        # WNOWAIT keeps the ID from being reused until the process group has been killed.
        result = os.waitid(os.P_PID, pid, os.WEXITED | os.WNOWAIT)
        assert result
        cause = 'status' if result.si_code == os.CLD_EXITED else 'signal'
        self.api.end(failure('Runtime.ExitError', f'Runtime exited with {cause} {result.si_status}'))

    def invoke(self, invocation: Invocation) -> Outcome:
        outcome = self.api.invoke(invocation)
        return dataclasses.replace(outcome, log='\n'.join(filter(None, [self.output.take(), outcome.log])))

    def close(self) -> None:
        self.resources.close()
