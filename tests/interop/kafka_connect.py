"""Installs the component `connect` and its plugins into a cache under build/, which all tests share."""
import os
import subprocess

import registries
from server import CTL

CACHE_HOME = registries.COMPONENT_CACHE_HOME


def install(*names):
    """Installs the worker and these plugins of the catalogue if needed, and returns the value for XDG_CACHE_HOME.

    Only the first call for a name needs Maven Central. After a change of the Java sources, it compiles them again.
    """
    for name in 'connect', *names:
        result = subprocess.run([CTL, 'plugin', 'install', name], env={**os.environ, 'XDG_CACHE_HOME': str(CACHE_HOME)},
                                capture_output=True, text=True, timeout=1500, check=False)
        if 'Cannot download' in result.stderr or 'or later is needed' in result.stderr:
            registries.skip_or_fail(result.stderr)
        assert result.returncode == 0, result.stderr
    return str(CACHE_HOME)
