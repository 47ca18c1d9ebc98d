"""Finds and starts ripariumctl."""

import os
import shutil
import sys
from pathlib import Path

BUNDLED = Path(__file__).parent / 'bundle/bin/ripariumctl'


class RipariumError(RuntimeError):
    """A cluster could not do what was requested. The message has the cause."""


def executable() -> str:
    """Returns $RIPARIUMCTL, the program in this package, or the one on the PATH."""
    name = os.environ.get('RIPARIUMCTL') or (str(BUNDLED) if BUNDLED.exists() else 'ripariumctl')
    found = shutil.which(name)
    if not found:
        raise RipariumError(
            f'{name} was not found. Put ripariumctl on the PATH, or set RIPARIUMCTL to its path.'
        )
    return found


def main() -> None:
    """The console script `ripariumctl`."""
    os.execv(BUNDLED, [str(BUNDLED), *sys.argv[1:]])
