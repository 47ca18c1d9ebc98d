"""Sends the output of functions to the gateway's CloudWatch Logs, with the permissions of their roles."""

import collections
import http.client
import threading
import time
import uuid

from riparium_aws.gateway import Gateway, GatewayError, region_of
from riparium_aws.json_types import Json, JsonObject

STREAM_ID = uuid.uuid4().hex


def log_group(config: JsonObject) -> str:
    return (config.get('LoggingConfig') or {}).get('LogGroup') or f'/aws/lambda/{config["FunctionName"]}'


def log_stream(config: JsonObject) -> str:
    return time.strftime('%Y/%m/%d/', time.gmtime()) + f'[{config["Version"]}]{STREAM_ID}'


class FunctionLogs:
    def __init__(self, gateway: Gateway) -> None:
        self.gateway = gateway
        # The oldest are dropped if the gateway cannot keep up.
        self.invocations = collections.deque[tuple[JsonObject, int, list[str]]](maxlen=1000)
        threading.Thread(target=self.send_periodically, daemon=True).start()

    def add(self, config: JsonObject, request_id: str, output: str, duration_ms: int) -> None:
        lines = [
            f'START RequestId: {request_id} Version: {config["Version"]}',
            *output.splitlines(),
            f'END RequestId: {request_id}',
            f'REPORT RequestId: {request_id}\tDuration: {duration_ms} ms',
        ]
        self.invocations.append((config, int(time.time() * 1000), lines))

    def send_periodically(self) -> None:
        while True:
            time.sleep(1)

            by_function: dict[tuple[str, str], tuple[JsonObject, list[JsonObject]]] = {}
            for _ in range(len(self.invocations)):
                config, now, lines = self.invocations.popleft()
                _, events = by_function.setdefault((config['FunctionArn'], config['Version']), (config, []))
                events += [
                    {
                        'timestamp': now,
                        'message': line.encode(errors='replace')[:8000].decode(errors='ignore'),
                    }
                    for line in lines
                    if line
                ]

            for config, events in by_function.values():
                try:
                    self.send(config, sorted(events, key=lambda event: event['timestamp']))
                except (GatewayError, OSError, ValueError, http.client.HTTPException) as error:
                    print(
                        f'The log of {config["FunctionName"]} was not sent to CloudWatch Logs: {error}',
                        flush=True,
                    )

    def send(self, config: JsonObject, events: list[JsonObject]) -> None:
        keys = self.gateway.session(config)['environment']
        group, stream = log_group(config), log_stream(config)

        def call(operation: str, **parameters: Json) -> bool:
            """Returns False if the group or the stream does not exist."""
            try:
                self.gateway.call(
                    keys,
                    'logs',
                    region_of(config),
                    f'Logs_20140328.{operation}',
                    logGroupName=group,
                    **parameters,
                )
            except GatewayError as error:
                if not error.code.endswith('ResourceNotFoundException'):
                    raise
                return False
            return True

        for first in range(0, len(events), 100):  # A request holds 1 MiB.
            batch = {'logStreamName': stream, 'logEvents': events[first : first + 100]}
            if call('PutLogEvents', **batch):
                continue
            if not call('CreateLogStream', logStreamName=stream):
                call('CreateLogGroup')
                call('CreateLogStream', logStreamName=stream)
            call('PutLogEvents', **batch)
