"""Installs the component aws-emulator into the build folder, for tests that need the real emulator."""

import functools
import os
import subprocess

from harness.registries import COMPONENT_CACHE_HOME
from harness.server import CTL


@functools.cache
def cache_home(component='aws-emulator'):
    """Returns the value for XDG_CACHE_HOME. The first call in a build folder needs the component's package
    index.
    """
    folder = COMPONENT_CACHE_HOME
    folder.mkdir(parents=True, exist_ok=True)
    result = subprocess.run(
        [CTL, 'components', 'install', component],
        env={**os.environ, 'XDG_CACHE_HOME': str(folder)},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
    )
    if result.returncode != 0:
        raise AssertionError(f'{component} cannot be installed: {result.stderr}')
    return str(folder)
