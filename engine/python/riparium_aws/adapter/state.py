"""Saves the state of a service after each change. MiniStack saves only at shutdown."""

import asyncio
import json
import logging
import pathlib
import re
import types
from collections.abc import Callable
from typing import TypeVar

from ministack import app
from ministack.core import persistence

from riparium_aws.adapter.patching import Module, Original, Response, replaces
from riparium_aws.json_types import JsonObject
from riparium_aws.storage import must_save, read_stored, storage_failure, write_atomically, write_errors

FOLDER = pathlib.Path(persistence.STATE_DIR)
DATA_SERVICES = 'dynamodb', 'kinesis', 'sqs'
Result = TypeVar('Result')


def note_failed_object(record: logging.LogRecord) -> bool:
    """A log filter. MiniStack only logs that it could not write an S3 object."""
    if record.levelno >= logging.WARNING and re.search('(?i)failed to (persist|save)', str(record.msg)):
        write_errors.get([]).append(record.getMessage())
    return True


def without_copying(get_state: Original) -> Original:
    """Copying every record takes several times as long as saving it, and the result is encoded at once."""
    no_copy = types.SimpleNamespace(deepcopy=lambda value: value)
    return types.FunctionType(get_state.__code__, {**get_state.__globals__, 'copy': no_copy})


class State:
    """Belongs to the event loop. Other threads may call only on_loop()."""

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        """Raises OSError for a file that MiniStack would skip, and later overwrite."""
        for path in FOLDER.glob('*.json'):
            read_stored(path, persistence._state_format_version(path.stem), '__ministack_format__')

        self.loop = loop
        self.is_restored = False
        self.unsaved: set[str] = set()
        logging.getLogger('s3').addFilter(note_failed_object)

    def on_loop(self, step: Callable[..., Result], *arguments: object) -> Result:
        """Waits while the event loop runs `step`, with the caller's account and Region."""

        async def run() -> Result:
            return step(*arguments)

        return asyncio.run_coroutine_threadsafe(run(), self.loop).result()

    def save(self, service: str) -> None:
        """Raises OSError."""
        get_state = app._build_persistence_save_dict()[service]
        payload = without_copying(get_state)() if service in DATA_SERVICES else get_state()

        if payload is not None:
            document = {
                '__ministack_format__': persistence._state_format_version(service),
                'payload': payload,
            }
            text = json.dumps(document, default=persistence._json_default, check_circular=False)
            write_atomically(FOLDER / f'{service}.json', text)
        self.unsaved.discard(service)

    def save_all(self) -> None:
        if self.is_restored:
            persistence.save_all(app._build_persistence_save_dict())

    async def save_soon(self, service: str) -> None:
        """Requests that arrive together share one write."""
        self.unsaved.add(service)
        await asyncio.sleep(0)
        if service in self.unsaved:
            self.save(service)

    def save_changes(self, service: str, module: Module) -> None:
        @replaces(module, 'handle_request')
        async def handle_request(
            original: Original,
            method: str,
            path: str,
            headers: dict[str, str],
            body: bytes,
            query_params: JsonObject,
            *more: object,
            **options: object,
        ) -> Response:
            errors: list[object] = []
            token = write_errors.set(errors)
            try:
                response = await original(method, path, headers, body, query_params, *more, **options)
                if must_save(service, method, path, headers, body, query_params):
                    await self.save_soon(service)
            except OSError:
                if not errors:
                    raise
            finally:
                write_errors.reset(token)

            return storage_failure(service, headers, errors[0]) if errors else response
