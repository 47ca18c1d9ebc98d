"""Runs OpenSSL to create and inspect certificates."""

import subprocess


def openssl(*arguments, **options):
    return subprocess.run(['openssl', *arguments], capture_output=True, timeout=30, check=False, **options)
