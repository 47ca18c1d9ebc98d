"""Runs each invocation in an idle execution environment of its function, or in a new one. Any thread."""

import os
import re
import secrets
import threading
import time
from collections.abc import Callable

from riparium_aws.functions.environment import Deployment, Environment
from riparium_aws.functions.logs import log_group, log_stream
from riparium_aws.functions.runtime_api import Invocation, Outcome, failure
from riparium_aws.gateway import region_of
from riparium_aws.json_types import JsonObject

IDLE_SECONDS = 300
# An environment is not used this long before its credentials expire. A function runs for at most 15 minutes.
RENEW_SECONDS = 3600


def new_trace_id(depth: int) -> str:
    """AWS's SDKs send this with a function's calls, so `Lineage` can count the invocations of a loop."""
    root = f'1-{int(time.time()):08x}-{secrets.token_hex(12)}'
    return f'Root={root};Parent={secrets.token_hex(8)};Sampled=0;Lineage={depth}:00000000:0'


def depth_of(trace_id: str) -> int:
    match = re.search(r'Lineage=(\d{1,9}):', trace_id)
    return int(match[1]) if match else 0


def reserved_variables(config: JsonObject) -> dict[str, str]:
    vpc, logging = config.get('VpcConfig') or {}, config.get('LoggingConfig') or {}
    variables = {
        'AWS_REGION': region_of(config),
        'AWS_DEFAULT_REGION': region_of(config),
        'AWS_EXECUTION_ENV': f'AWS_Lambda_{config["Runtime"]}',
        'AWS_LAMBDA_FUNCTION_NAME': config['FunctionName'],
        'AWS_LAMBDA_FUNCTION_VERSION': config['Version'],
        'AWS_LAMBDA_FUNCTION_MEMORY_SIZE': str(config['MemorySize']),
        'AWS_LAMBDA_INITIALIZATION_TYPE': 'on-demand',
        'AWS_LAMBDA_LOG_GROUP_NAME': log_group(config),
        'AWS_LAMBDA_LOG_STREAM_NAME': log_stream(config),
        'RIPARIUM_SUBNET': (vpc.get('SubnetIds') or [''])[0],
        'RIPARIUM_SECURITY_GROUPS': ','.join(vpc.get('SecurityGroupIds') or []),
    }
    if logging.get('LogFormat') == 'JSON':
        variables['AWS_LAMBDA_LOG_FORMAT'] = 'JSON'
        variables['AWS_LAMBDA_LOG_LEVEL'] = logging.get('ApplicationLogLevel', 'INFO')
    return variables


def deployment_of(config: JsonObject, code: bytes, layers: list[bytes], session: JsonObject) -> Deployment:
    """The session has the role's keys, and the brokers' CAs, which the function's variables can override."""
    credentials = {name: value for name, value in session['environment'].items() if name.startswith('AWS_')}
    trust = {name: value for name, value in session['environment'].items() if name not in credentials}
    own = (config.get('Environment') or {}).get('Variables') or {}
    defaults = {**os.environ, **trust, 'AWS_DISABLE_HOST_PREFIX_INJECTION': 'true', 'PYTHONPATH': ''}

    return Deployment(
        name=config['FunctionName'],
        revision=config['RevisionId'],
        identity=session['arn'],
        runtime=config['Runtime'],
        handler=config.get('Handler') or '',
        variables=defaults | own | reserved_variables(config),
        code=code,
        layers=layers,
        credentials=credentials,
        expires_at=time.time() + session['expiresInSeconds'],
    )


class Runner:
    def __init__(self) -> None:
        self.idle_since: dict[Environment, float] = {}
        self.lock = threading.Lock()
        threading.Thread(target=self.expire_periodically, daemon=True).start()

    def invoke(self, deployment: Deployment, invocation: Invocation) -> Outcome:
        environment = self.take_idle(deployment)
        if not environment:
            environment = Environment(deployment)
            try:
                environment.start()
            except Exception as error:  # A damaged archive raises many kinds.
                environment.close()
                return failure('Runtime.InvalidEntrypoint', f'The function cannot start: {error}')

        outcome = environment.invoke(invocation)
        if environment.api.is_ready:
            with self.lock:
                self.idle_since[environment] = time.monotonic()
        else:
            environment.close()
        return outcome

    def take_idle(self, deployment: Deployment) -> Environment | None:
        """Takes the one that was used last, so that the others expire after a burst."""
        with self.lock:
            for environment in reversed(self.idle_since):
                has_valid_keys = time.time() < environment.deployment.expires_at - RENEW_SECONDS
                if environment.deployment == deployment and has_valid_keys and environment.api.is_ready:
                    del self.idle_since[environment]
                    return environment
        return None

    def close_idle(self, condition: Callable[[Environment], bool]) -> None:
        with self.lock:
            chosen = list(filter(condition, self.idle_since))
            for environment in chosen:
                del self.idle_since[environment]

        for environment in chosen:
            environment.close()

    def expire_periodically(self) -> None:
        while True:
            time.sleep(IDLE_SECONDS / 10)
            self.close_idle(lambda it: time.monotonic() - self.idle_since[it] > IDLE_SECONDS)
