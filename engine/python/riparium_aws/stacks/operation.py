"""One request, and the work that it starts in the background."""

import contextvars
import dataclasses
import threading
import typing

from .resource import ResourceError
from .session import Session
from .template_engine import deployment

STACK_TYPE = 'AWS::CloudFormation::Stack'

current = contextvars.ContextVar('operation')


class Abandoned(BaseException):
    """Ends a creation because its stack is being deleted. The engine does not catch it, so there is no rollback."""


class Interrupted(BaseException):
    """Ends an operation without a rollback, because the gateway has stopped. This process outlives it for a moment."""


@dataclasses.dataclass
class Operation:
    caller: Session  # Reads templates.
    session: Session  # Does everything else. It is the service role's, if the stack has one.
    stack_name: str = ''
    stack: dict | None = None
    template: dict = dataclasses.field(default_factory=dict)  # The one being deployed.
    parameters: dict = dataclasses.field(default_factory=dict)
    work: typing.Coroutine | None = None
    thread: threading.Thread | None = None
    is_abandoned: bool = False
    added: set = dataclasses.field(default_factory=set)  # The logical IDs that the stack did not have before.
    unchanged: set = dataclasses.field(default_factory=set)  # Those that the update has skipped.
    unproven: set = dataclasses.field(
        default_factory=set
    )  # The logical and physical IDs of what it has skipped instead of deleted.
    skipped: list = dataclasses.field(default_factory=list)  # The same by their names in the template.
    secrets: set = dataclasses.field(
        default_factory=set
    )  # The values of the secure dynamic references that it has resolved.
    signals: dict = dataclasses.field(
        default_factory=dict
    )  # The messages of each waiting wait condition, by logical ID.
    cpu_seconds: float = 0  # Used by the processes of isolation.py.
    spent_bytes: int = 0  # Of the budget in limits.py.
    byte_limit: int | None = None  # What spent_bytes may reach in the running evaluation.

    def check_abandoned(self):
        if self.is_abandoned:
            raise Abandoned

    @property
    def is_cancelled(self):
        """A rollback cannot be cancelled."""
        return self.stack['StackStatus'] == 'UPDATE_IN_PROGRESS' and self.stack.get(
            '_cancel_requested', False
        )

    def check_cancelled(self):
        """Raises once for each CancelUpdateStack, and always if the stack is being deleted."""
        self.check_abandoned()
        if self.is_cancelled:
            del self.stack['_cancel_requested']
            raise ResourceError('Resource update cancelled')


def add_event(stack, logical_id, resource_type, status, reason='', physical_id=''):
    deployment._add_event(
        stack['StackId'], stack['StackName'], logical_id, resource_type, status, reason, physical_id
    )


def add_stack_event(stack, reason):
    add_event(stack, stack['StackName'], STACK_TYPE, stack['StackStatus'], reason, stack['StackId'])
