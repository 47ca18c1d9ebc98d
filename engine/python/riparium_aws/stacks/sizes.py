"""Walks and measures the values of a template."""

import re
from collections.abc import Iterator

from riparium_aws.json_types import Json

NODE_BYTES = 10
MAX_TEMPLATE_BYTES = 5_000_000  # After aliases, included files and transforms.
SEARCH_STEPS_PER_BYTE = 20
TOO_LARGE = (
    'The template is too large after its aliases, transforms and functions are expanded. '
    'Divide it into several stacks.'
)


def text_size(text: str) -> int:
    """Includes the engine's searches for variables and dynamic references, which read from each opening brace
    to the next closing one."""
    steps = (
        sum(len(part[0]) * part[0].count('{') for part in re.finditer('{[^}]*', text)) if '{' in text else 0
    )
    return len(text) + steps // SEARCH_STEPS_PER_BYTE


def measure(value: Json, limit: int = MAX_TEMPLATE_BYTES) -> int:
    """Returns the approximate size in bytes. Raises as soon as it exceeds the limit."""
    size, pending = 0, [value]
    while pending:
        node = pending.pop()
        if isinstance(node, (dict, list)):
            size += NODE_BYTES * len(node)
            pending += [*node, *node.values()] if isinstance(node, dict) else node
        else:
            size += text_size(str(node))
        if size > limit:
            raise ValueError(TOO_LARGE)
    return size


def nodes(value: Json) -> Iterator[Json]:
    pending = [value]
    while pending:
        node = pending.pop()
        yield node
        if isinstance(node, (dict, list)):
            pending.extend(node.values() if isinstance(node, dict) else node)
