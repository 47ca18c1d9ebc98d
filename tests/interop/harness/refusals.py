"""Checks that `ripariumctl serve` refuses to start, and leaves its folder unchanged."""

import pathlib
import subprocess

from harness.server import CTL


def refused(*arguments, **options):
    """Runs serve, expects exit code 1 and an empty stdout, and returns stderr."""
    done = subprocess.run(
        [CTL, 'serve', *arguments], capture_output=True, timeout=120, check=False, **options
    )
    error = done.stderr.decode()
    if done.returncode != 1 or done.stdout or not error.strip():
        raise AssertionError(f'exit {done.returncode}, stdout {done.stdout!r}, stderr {error!r}')
    return error


def snapshot(folder):
    """Returns the size and modification time of every file below the folder."""
    return {
        str(path): (path.stat().st_size, path.stat().st_mtime_ns) for path in pathlib.Path(folder).rglob('*')
    }
