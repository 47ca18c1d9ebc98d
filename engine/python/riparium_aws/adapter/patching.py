"""Replaces functions of MiniStack."""

import functools
from collections.abc import Callable
from typing import Any, TypeAlias

# A module of MiniStack, and one of its functions. MiniStack has no types.
Module: TypeAlias = Any
Original: TypeAlias = Callable[..., Any]

# What a service of MiniStack returns: the status, the headers and the body.
Response: TypeAlias = tuple[int, dict[str, str], bytes]


def replaces(module: Module, *names: str) -> Callable[[Callable[..., object]], None]:
    """A decorator. The replacement gets the original as its first argument."""

    def replace(function: Callable[..., object]) -> None:
        for name in names:
            setattr(module, name, functools.partial(function, getattr(module, name)))

    return replace
