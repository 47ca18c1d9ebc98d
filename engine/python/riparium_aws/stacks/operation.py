"""One request, and the work that it starts in the background."""

import contextvars
import dataclasses
import threading
from collections.abc import Coroutine

from riparium_aws.adapter.cloudformation import engine
from riparium_aws.adapter.cloudformation.engine import Stack, StackKey
from riparium_aws.json_types import JsonObject

from .resource import ResourceError
from .session import Session

STACK_TYPE = 'AWS::CloudFormation::Stack'
ROLLBACK_TOKEN = (
    'parent-rollback-'  # Begins the ClientRequestToken of an update that restores a nested stack.
)

current: contextvars.ContextVar['Operation'] = contextvars.ContextVar('operation')


class Abandoned(BaseException):
    """Ends a creation because its stack is being deleted. The engine does not catch it, so there is no
    rollback."""


class Interrupted(BaseException):
    """Ends an operation without a rollback, because the gateway has stopped. This process outlives it for a
    moment."""


@dataclasses.dataclass
class Operation:
    caller: Session  # Reads templates.
    session: Session  # Does everything else. It is the service role's, if the stack has one.
    stack_name: str = ''
    stack: Stack = dataclasses.field(default_factory=dict)  # Empty if the request names none that exists.
    template: JsonObject = dataclasses.field(default_factory=dict)  # The one being deployed.
    parameters: JsonObject = dataclasses.field(default_factory=dict)
    work: Coroutine[None, None, None] | None = None
    thread: threading.Thread | None = None
    is_abandoned: bool = False

    # The logical IDs that the stack did not have before, and those that the update has skipped.
    added: set[str] = dataclasses.field(default_factory=set)
    unchanged: set[str] = dataclasses.field(default_factory=set)

    # What it has skipped instead of deleted: by logical and physical ID, and by the name in the template.
    unproven: set[tuple[str, str]] = dataclasses.field(default_factory=set)
    skipped: list[str] = dataclasses.field(default_factory=list)

    # The values of the secure dynamic references that it has resolved.
    secrets: set[str] = dataclasses.field(default_factory=set)

    # The messages of each waiting wait condition, by logical ID.
    signals: dict[str, list[JsonObject]] = dataclasses.field(default_factory=dict)

    cpu_seconds: float = 0  # Used by the processes of isolation.py.
    spent_bytes: int = 0  # Of the budget in limits.py.
    byte_limit: int | None = None  # What spent_bytes may reach in the running evaluation.

    def check_abandoned(self) -> None:
        if self.is_abandoned:
            raise Abandoned

    @property
    def is_rollback(self) -> bool:
        return 'ROLLBACK' in self.stack['StackStatus'] or engine.request_token.get().startswith(
            ROLLBACK_TOKEN
        )

    @property
    def is_cancelled(self) -> bool:
        """A rollback cannot be cancelled."""
        return self.stack['StackStatus'] == 'UPDATE_IN_PROGRESS' and self.stack.get(
            StackKey.CANCEL_REQUESTED, False
        )

    def check_cancelled(self) -> None:
        """Raises once for each CancelUpdateStack, and always if the stack is being deleted."""
        self.check_abandoned()
        if self.is_cancelled:
            del self.stack[StackKey.CANCEL_REQUESTED]
            raise ResourceError('Resource update cancelled')


def add_stack_event(stack: Stack, reason: str) -> None:
    engine.add_event(stack, stack['StackName'], STACK_TYPE, stack['StackStatus'], reason, stack['StackId'])
