"""Divides a long check between several tests."""

import os


def select(items):
    """With RIPARIUM_SHARD=2/4, every fourth item from the second on. Without it, all items."""
    number, count = map(int, os.environ.get('RIPARIUM_SHARD', '1/1').split('/'))
    return items[number - 1 :: count]
