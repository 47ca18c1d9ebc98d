"""Helpers for the tests of a cluster on an overloaded machine."""

import contextlib
import json
import os
import pathlib
import signal
import subprocess
import threading

from harness.control import ctl, status
from harness.server import Folder, Server

TLS = ('--listeners', 'tls')


@contextlib.contextmanager
def cluster(*arguments):
    """Yields a running three-AZ server and its data folder."""
    with Folder() as folder, Server('--preset', 'ha', '--data-dir', folder, *arguments) as server:
        yield server, folder


def hold(server, seconds):
    """Waits for the duration of an injected fault or a measurement. Returns early if the server exits."""
    with contextlib.suppress(subprocess.TimeoutExpired):
        server.process.wait(seconds)


def suspend(server, seconds):
    server.process.send_signal(signal.SIGSTOP)
    hold(server, seconds)
    server.process.send_signal(signal.SIGCONT)


@contextlib.contextmanager
def starved(server, running=0.015, stopped=0.15):
    """Lets the server run only in short slices, without using the CPU. The server may start later."""
    done = threading.Event()

    def alternate():
        while not done.wait(running):
            if server.process:
                suspend(server, stopped)

    thread = threading.Thread(target=alternate)
    thread.start()
    try:
        yield
    finally:
        done.set()
        thread.join()


def disruptions(folder):
    """The elections, fenced brokers and shrunk ISRs that the cluster has reported since it started."""
    code, out, error = ctl(folder, 'cluster', 'events')
    assert code == 0, error
    return [
        event
        for event in map(json.loads, out.splitlines())
        if event['event'] == 'controller_elected'
        or event['event'] == 'broker_state_changed'
        and event['state'] == 'fenced'
        or event['event'] == 'isr_changed'
        and len(event['after']) < len(event['before'])
    ]


def active_controller(folder):
    return next((row['id'] for row in status(folder)['controllers'] if row['active']), None)


def is_overloaded(folder):
    return any(problem['kind'] == 'machine_overloaded' for problem in status(folder)['problems'])


def cpu_seconds(server):
    fields = pathlib.Path(f'/proc/{server.pid}/stat').read_text().rsplit(')', 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf('SC_CLK_TCK')
