"""Guards the engine's state, and keeps each stack in a file of its own.

The engine was written for one thread. Ours hold `lock` while they run it, and release it while they call the
gateway, because such a call may come back to this process. The event loop never takes the lock.
"""

import contextlib
import hashlib
import json
import os
import pathlib
import threading
from collections.abc import Iterator

from riparium_aws.adapter.cloudformation import engine
from riparium_aws.adapter.cloudformation.engine import Stack, StackKey
from riparium_aws.json_types import JsonObject
from riparium_aws.storage import read_stored, write_atomically

FOLDER = pathlib.Path(os.environ['STATE_DIR']).with_name('stacks')
KEPT_EVENTS = 2000

lock = threading.Lock()


@contextlib.contextmanager
def unlocked() -> Iterator[None]:
    lock.release()
    try:
        yield
    finally:
        lock.acquire()


def change_sets_of(stack: Stack) -> JsonObject:
    return {
        arn: change_set
        for arn, change_set in engine.change_sets_by_arn.items()
        if change_set['StackId'] == stack['StackId']
    }


def save(stack: Stack) -> None:
    """Replaces the file atomically and durably. Raises OSError."""
    events = engine.events_by_stack_id[stack['StackId']]
    del events[:-KEPT_EVENTS]
    content = json.dumps(
        {'stack': stack, 'events': events, 'change_sets': change_sets_of(stack)}, default=str
    )

    name = hashlib.sha256(f'{stack[StackKey.REGION]}/{stack["StackName"]}'.encode()).hexdigest()
    try:
        write_atomically(FOLDER / f'{name}.json', content)
    except OSError as error:
        raise OSError(
            f'The stack could not be saved: {error.strerror}. Free some disk space and try again.'
        ) from error


def save_if_possible(stack: Stack) -> None:
    """For changes whose loss leaves no resource unlisted. So a stack can be deleted on a full disk."""
    try:
        save(stack)
    except OSError as error:
        print(f'{stack["StackName"]}: {error}', flush=True)


def load() -> Iterator[Stack]:
    """Yields each saved stack, with its region as the current one."""
    for path in FOLDER.glob('*.json'):
        saved = read_stored(path)
        stack = saved['stack']
        engine.set_region(stack[StackKey.REGION])
        engine.stacks_by_name[stack['StackName']] = stack
        engine.events_by_stack_id[stack['StackId']] = saved['events']
        engine.change_sets_by_arn.update(saved['change_sets'])
        yield stack
