"""Runs ripariumctl against the control socket of a cluster."""

import json

from harness.server import run_cli


def ctl(folder, *args):
    """Runs ripariumctl and returns (exit code, stdout, stderr)."""
    done = run_cli('--data-dir', folder, *args, code=None)
    return done.returncode, done.stdout, done.stderr


def status(folder):
    code, out, error = ctl(folder, 'status', '-o', 'json')
    assert code == 0, error
    return json.loads(out)
