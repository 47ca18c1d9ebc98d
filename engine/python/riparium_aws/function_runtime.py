"""Gives functions the modules that AWS provides and custom resources rely on. Their sources are in runtime/."""

import functools
import json
import os
import pathlib
import shutil
import sys
import threading

from riparium_aws.adapter.patching import replaces

SOURCES = pathlib.Path(__file__).resolve().with_name('runtime')

# The services of the gateway, and Step Functions, which CDK's provider framework always loads.
SDK_SERVICES = (
    'acm-pca application-autoscaling cloudformation cloudwatch dynamodb ec2 firehose glue iam kafka kafkaconnect kinesis kms lambda logs s3 '
    'secretsmanager sns sqs ssm stepfunctions sts'
).split()
# Handlers often import these for a part of the project that is a placeholder. Only the call may fail, not the import.
SDK_SERVICES += 'apigatewaymanagementapi ecs events rds-data scheduler ses'.split()

PYTHON_PRELUDE = f'import sys; sys.path.append({str(SOURCES)!r}); import riparium_prelude\n'

node_modules_lock = threading.Lock()


def sdk_client_source(session, model, lambda_runtime):
    """The text of a package @aws-sdk/client-*. It names each export, so that ES modules can import it."""
    from botocore import exceptions

    def names_in(kind, member):
        try:
            return list(
                session.get_component('data_loader').load_service_model(model.service_name, kind)[member]
            )
        except exceptions.DataNotFoundError:
            return []

    settings = {
        'service': model.service_name,
        'python': sys.executable,
        'packages': os.environ['PYTHONPATH'],
        'depthVariable': lambda_runtime.INVOKE_DEPTH_ENV,
        'depthHeader': lambda_runtime.INVOKE_DEPTH_HEADER,
    }
    name = model.service_id.replace(' ', '')
    lines = [
        f'const sdk = require({json.dumps(str(SOURCES / "aws_sdk.js"))})({json.dumps(settings)});',
        f'exports.{name}Client = sdk.Client;',
        f'exports.{name} = sdk.AggregatedClient;',
    ]
    lines += [
        f'exports.{operation}Command = sdk.command("{operation}");' for operation in model.operation_names
    ]
    lines += [f'exports.{error.name} = sdk.error("{error.name}");' for error in model.error_shapes]
    lines += [
        f'exports.waitUntil{waiter} = sdk.waiter("{waiter}");' for waiter in names_in('waiters-2', 'waiters')
    ]
    lines += [
        f'exports.paginate{operation} = sdk.paginator("{operation}");'
        for operation in names_in('paginators-1', 'pagination')
    ]
    return '\n'.join(lines)


@functools.cache
def write_node_modules(lambda_runtime):
    """The folder is above each function's code, so Node.js prefers the packages of the function and of its layers."""
    import botocore.session

    modules = pathlib.Path(os.environ['TMPDIR'], 'node_modules')
    session = botocore.session.Session()
    for service in SDK_SERVICES:
        model = session.get_service_model(service)
        package = modules / '@aws-sdk' / f'client-{model.service_id.hyphenize()}'
        package.mkdir(parents=True, exist_ok=True)
        (package / 'package.json').write_text('{"main": "index.js"}')
        (package / 'index.js').write_text(sdk_client_source(session, model, lambda_runtime))

    shutil.copy(SOURCES / 'cfn-response.js', modules)


def python_worker(script):
    """MiniStack searches the layers before the function's own code. On AWS, the function's module wins."""
    add_layer = 'sys.path.insert(0, _ld)'
    return PYTHON_PRELUDE + script.replace(add_layer, add_layer + '; sys.path.insert(0, code_dir)')


def install():
    from ministack.core import lambda_runtime

    @replaces(lambda_runtime, '_detect_runtime_binary')
    def prepare_runtime(original, runtime):
        program, script = original(runtime)
        if runtime.startswith('nodejs'):
            with node_modules_lock:
                write_node_modules(lambda_runtime)
        return program, python_worker(script) if runtime.startswith('python') else script
