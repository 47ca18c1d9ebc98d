"""Computes what a compacted topic must still contain."""


def table(records):
    """The newest value of each key that has one."""
    newest = {}
    for key, value in records:
        newest.pop(key, None)
        if value is not None:
            newest[key] = value
    return newest
