"""Unpacks Debian's Prometheus into the build folder."""

import subprocess
import urllib.request

from harness.server import BIN

HOME = BIN.parent / 'interop/prometheus'
WEB = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def unpacked():
    """Unpacks the package and returns whether that succeeded. Installing it would start a server that listens
    on the network.
    """
    HOME.mkdir(parents=True, exist_ok=True)
    script = (
        '(apt-get download prometheus || (apt-get update && apt-get download prometheus)) && '
        '(apt-get download promtool; for f in *.deb; do dpkg -x $f .; done)'
    )
    if not (HOME / 'usr/bin/promtool').exists():
        subprocess.run(script, shell=True, cwd=HOME, check=False)
    return (HOME / 'usr/bin/promtool').exists()
