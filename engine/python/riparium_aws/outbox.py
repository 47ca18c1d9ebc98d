"""Keeps each accepted event on disk until it has been delivered.

An event's file is written before its sender gets a response. It is deleted only after the target has saved or
handled the event, or after the event that replaces it, such as a dead letter, has a file. So a crash can
repeat a delivery, but cannot lose one.
"""

import collections
import contextlib
import dataclasses
import json
import logging
import pathlib
import threading
import time
from collections.abc import Callable

from riparium_aws.json_types import JsonObject
from riparium_aws.storage import read_stored, write_atomically

CONCURRENT_INVOCATIONS = 10  # For each function. A queue or a topic gets its events in order.
RETRY_SECONDS = 1.0


@dataclasses.dataclass(frozen=True)
class Event:
    target: str  # The ARN of a queue, a topic or a function.
    body: str
    source: str = ''  # The sender's ARN. Empty for an Invoke call, which the gateway has authorized.
    role: str | None = None  # The execution role, if the sender is a function.
    dead_letter_queue: str = ''  # Gets the event if the target denies it.
    subject: str = ''
    attributes: JsonObject = dataclasses.field(default_factory=dict)
    group_id: str = ''
    deduplication_id: str = ''
    subscription: str = ''  # Its ARN, if the sender is a topic.
    depth: int = 0  # How many invocations have led to it, for Lambda's detection of recursive loops.
    accepted_at: float = dataclasses.field(default_factory=time.time)


def service_of(arn: str) -> str:
    return ''.join(arn.split(':')[2:3])


def read_event(path: pathlib.Path) -> Event:
    """Raises OSError."""
    try:
        return Event(**read_stored(path))
    except TypeError as error:
        raise OSError(f'{path} cannot be read: {error}. Update Riparium, or remove the file.') from error


@dataclasses.dataclass
class Backlog:
    files: collections.deque[pathlib.Path] = dataclasses.field(default_factory=collections.deque)
    threads: int = 0


class Outbox:
    """Thread-safe. Each target has its own threads, so one that waits delays no other."""

    def __init__(self, folder: pathlib.Path) -> None:
        """Raises OSError if a saved event cannot be read."""
        self.folder = folder
        for path in self.files():
            read_event(path)

        self.lock = threading.Lock()
        self.last_number = max((int(path.stem) for path in self.files()), default=0)
        self.backlogs: dict[str, Backlog] = collections.defaultdict(Backlog)
        self.deliver: Callable[[Event], None] | None = None

    def files(self) -> list[pathlib.Path]:
        return sorted(path for path in self.folder.glob('*.json') if path.stem.isdecimal())

    def add(self, event: Event) -> None:
        """Raises OSError if the event cannot be saved."""
        with self.lock:
            self.last_number += 1
            path = self.folder / f'{self.last_number:020}.json'
            write_atomically(path, json.dumps(vars(event)))
            if self.deliver:
                self.schedule(event.target, path)

    def start(self, deliver: Callable[[Event], None]) -> None:
        """Calls `deliver` for each saved or new event, and again for as long as it raises an exception."""
        with self.lock:
            self.deliver = deliver
            for path in self.files():
                self.schedule(read_event(path).target, path)

    def schedule(self, target: str, path: pathlib.Path) -> None:
        backlog = self.backlogs[target]
        backlog.files.append(path)
        if backlog.threads < (CONCURRENT_INVOCATIONS if service_of(target) == 'lambda' else 1):
            threading.Thread(target=self.drain, args=[backlog], daemon=True).start()
            backlog.threads += 1

    def drain(self, backlog: Backlog) -> None:
        while True:
            with self.lock:
                if not backlog.files:
                    backlog.threads -= 1
                    return
                path = backlog.files.popleft()

            self.deliver_with_retries(path)
            with contextlib.suppress(OSError):
                path.unlink()

    def deliver_with_retries(self, path: pathlib.Path) -> None:
        assert self.deliver
        reported = None
        while True:
            try:
                return self.deliver(read_event(path))
            except Exception as error:
                if repr(error) != reported:
                    reported = repr(error)
                    logging.warning('The event %s will be retried: %s', path, reported)
            time.sleep(RETRY_SECONDS)
