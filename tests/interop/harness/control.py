"""Runs ripariumctl against the control socket of a cluster."""

import json

from harness.server import run_cli
from harness.waiting import TIMEOUT_SECONDS, attempts


def ctl(folder, *args):
    """Runs ripariumctl and returns (exit code, stdout, stderr)."""
    done = run_cli('--data-dir', folder, *args, code=None)
    return done.returncode, done.stdout, done.stderr


def status(folder):
    code, out, error = ctl(folder, 'status', '-o', 'json')
    assert code == 0, error
    return json.loads(out)


def await_settled(folder, seconds=TIMEOUT_SECONDS):
    """The one way to wait for a cluster's background work, after a change or after a fault is healed.

    Afterwards every node is online, every replica is in sync, no fault or plan is active, and every broker
    has loaded all earlier changes of topics, configs, users, ACLs and quotas.
    """
    for _ in attempts(lambda: output + error, seconds):
        code, output, error = ctl(folder, 'status', '--wait', '--timeout', f'{seconds}s', '-o', 'json')
        if code == 0 and not any(json.loads(output)[key] for key in ('faults', 'reassignments')):
            return
