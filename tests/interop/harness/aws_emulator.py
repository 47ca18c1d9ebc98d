"""Installs the component aws-emulator into the build folder, for tests that need the real emulator."""
import functools
import os
import subprocess

from harness.registries import COMPONENT_CACHE_HOME
from harness.server import CTL


@functools.cache
def cache_home():
    """Returns the value for XDG_CACHE_HOME. The first call in a build folder needs pip's package index."""
    folder = COMPONENT_CACHE_HOME
    folder.mkdir(parents=True, exist_ok=True)
    result = subprocess.run([CTL, 'components', 'install', 'aws-emulator'], env={**os.environ, 'XDG_CACHE_HOME': str(folder)},
                            stdin=subprocess.DEVNULL, capture_output=True, text=True)
    if result.returncode != 0:
        raise AssertionError(f'aws-emulator cannot be installed: {result.stderr}')
    return str(folder)
