"""Runs podman or Docker Engine with a store, a network and process IDs that belong to one test program. It
needs root.
"""

import contextlib
import os
import pathlib
import subprocess
import sys
import threading

from harness import registries
from harness.server import Folder
from harness.waiting import until

PRIVATE = pathlib.Path('/run/container-test')
# crun does not work with hybrid cgroups, and podman's default limits can be above the hard limits.
CONFIG = f'''[containers]
default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
log_driver = "k8s-file"
[network]
network_backend = "netavark"
network_config_dir = "{PRIVATE}/networks"
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
'''


def run(*command, code=0, **options):
    """Returns standard output. If the command is expected to fail, it returns standard error."""
    done = subprocess.run(
        list(map(str, command)), capture_output=True, text=True, timeout=400, check=False, **options
    )
    assert code in (None, done.returncode), (
        f'{command}: exit code {done.returncode}: {done.stdout[-2000:]}{done.stderr[-4000:]}'
    )
    return (done.stderr if code else done.stdout).strip()


def podman(*words, **options):
    return run('podman', *words, **options)


def docker(*words, **options):
    return run('docker', *words, **options)


def compose_program():
    folder = registries.conda('docker-compose=5.5.1')
    return next(file for file in folder.rglob('docker-compose') if file.is_file())


def engine_cli():
    """Returns the command line program of the engine that runs."""
    return 'docker' if (PRIVATE / 'daemon.json').exists() else 'podman'


def logs(container):
    return subprocess.run(
        [engine_cli(), 'logs', container],
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    ).stdout


def is_isolated():
    return 'RIPARIUM_CONTAINER_STORE' in os.environ


def rerun_isolated():
    """Runs this program again in new namespaces, and returns its exit code.
    Every container ends with them.
    """
    # The shell stays as process 1, to reap the monitors that podman detaches.
    setup = 'mount -t tmpfs tmpfs /run && mount -t tmpfs tmpfs /dev/shm && ip link set lo up && "$@"; exit $?'
    with Folder() as store:
        return subprocess.call(
            [
                'setpriv',
                '--pdeathsig=KILL',
                'unshare',
                '--net',
                '--pid',
                '--mount-proc',
                '--kill-child',
                'bash',
                '-c',
                setup,
                'isolate',
                sys.executable,
                '-B',
                *sys.argv,
            ],
            env={**os.environ, 'RIPARIUM_CONTAINER_STORE': store},
        )


def run_health_checks(stop):
    """Podman leaves the scheduling of health checks to systemd, which is not in the namespace."""
    while not stop.wait(1):
        for container in podman('ps', '--quiet', '--filter=health=starting', code=None).split():
            podman('healthcheck', 'run', container, code=None)


@contextlib.contextmanager
def engine():
    PRIVATE.mkdir()
    (PRIVATE / 'containers.conf').write_text(CONFIG)
    (PRIVATE / 'storage.conf').write_text(
        f'[storage]\ndriver = "overlay"\nrunroot = "{PRIVATE}/run"\ngraphroot = '
        f'"{os.environ["RIPARIUM_CONTAINER_STORE"]}"\n'
    )
    os.environ.update(
        CONTAINERS_CONF=f'{PRIVATE}/containers.conf',
        CONTAINERS_STORAGE_CONF=f'{PRIVATE}/storage.conf',
        DOCKER_HOST=f'unix://{PRIVATE}/socket',
        TESTCONTAINERS_RYUK_DISABLED='true',
        TESTCONTAINERS_CHECKS_DISABLE='true',
        TESTCONTAINERS_HOST_OVERRIDE='127.0.0.1',
        TESTCONTAINERS_CONNECTION_MODE='docker_host',
        DISABLE_HC_SYSTEMD='true',
    )

    service = subprocess.Popen(['podman', 'system', 'service', '--time=0', os.environ['DOCKER_HOST']])
    until((PRIVATE / 'socket').exists, "podman's API socket")

    stop = threading.Event()
    threading.Thread(target=run_health_checks, args=[stop]).start()

    try:
        yield
    finally:
        stop.set()
        service.terminate()
        service.wait()


@contextlib.contextmanager
def docker_engine():
    store = pathlib.Path(os.environ['RIPARIUM_CONTAINER_STORE'])
    PRIVATE.mkdir()
    (PRIVATE / 'daemon.json').write_text('{}')
    os.environ.update(DOCKER_HOST=f'unix://{PRIVATE}/socket', DOCKER_CONFIG=str(store / 'client'))

    log = store / 'dockerd.log'
    with log.open('w') as output:
        daemon = subprocess.Popen(
            [
                'dockerd',
                f'--config-file={PRIVATE}/daemon.json',
                f'--host={os.environ["DOCKER_HOST"]}',
                f'--data-root={store}/docker',
                f'--cgroup-parent=/{store.name}',
                '--default-ulimit=nofile=4096:4096',
                '--exec-opt=native.cgroupdriver=cgroupfs',
            ],
            stdout=output,
            stderr=output,
        )
    try:
        until(lambda: docker('network', 'ls', '--quiet', code=None), log.read_text)
        yield
    finally:
        daemon.terminate()
        daemon.wait()

        cgroups = pathlib.Path('/sys/fs/cgroup')
        for group in [cgroups / store.name, *cgroups.glob(f'*/{store.name}')]:
            with contextlib.suppress(OSError):
                group.rmdir()
