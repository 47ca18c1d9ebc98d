"""Replaces functions of MiniStack."""

import functools


def replaces(module, *names):
    """A decorator. The replacement gets the original as its first argument."""

    def replace(function):
        for name in names:
            setattr(module, name, functools.partial(function, getattr(module, name)))

    return replace
