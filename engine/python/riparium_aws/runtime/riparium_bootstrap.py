"""Runs a Python function with awslambdaric, after adapting what common libraries assume about AWS."""

import http.client
import importlib.machinery
import os
import pathlib
import site
import subprocess
import sys
import types
from collections.abc import Sequence
from typing import Any

import awslambdaric.__main__

TASK = pathlib.Path(os.environ['LAMBDA_TASK_ROOT'])
LAYERS = TASK.with_name('opt')

connect_with_tls = http.client.HTTPSConnection.connect
start_process = subprocess.Popen.__init__


def connect(connection: http.client.HTTPSConnection) -> None:
    """The gateway has no TLS, and crhelper ignores the scheme of a ResponseURL."""
    is_gateway = f'http://{connection.host}:{connection.port}' == os.environ.get('AWS_ENDPOINT_URL')
    (http.client.HTTPConnection.connect if is_gateway else connect_with_tls)(connection)


def start_with_layers(process: subprocess.Popen[Any], args: Any, *more: Any, **options: Any) -> None:
    """CDK's BucketDeployment runs the AWS CLI from /opt, and configures it in the shared /tmp."""
    if isinstance(args, list) and args[:1] == ['/opt/awscli/aws']:
        script = f'{LAYERS}/awscli/aws'
        args = [sys.executable, script, *args[1:]]
        options['env'] = {**(options.get('env') or os.environ), 'AWS_CONFIG_FILE': script + '.config'}
    start_process(process, args, *more, **options)


def with_default_ca(client: Any) -> type:
    def __init__(self: object, *arguments: Any, **options: Any) -> None:
        config = dict(*arguments, **options)
        has_own_ca = config.get('ssl.ca.pem') or config.get('ssl.ca.location') not in (None, 'probe')
        uses_tls = 'ssl' in str(config.get('security.protocol')).lower()
        if uses_tls and not has_own_ca and 'SSL_CERT_FILE' in os.environ:
            config['ssl.ca.location'] = os.environ['SSL_CERT_FILE']
        client.__init__(self, config)

    return type(client.__name__, (client,), {'__init__': __init__})


class ConfluentKafkaLoader(importlib.machinery.ExtensionFileLoader):
    """The librdkafka in confluent-kafka's wheels ignores SSL_CERT_FILE."""

    @classmethod
    def find_spec(
        cls, name: str, path: Sequence[str] | None = None, target: object = None
    ) -> importlib.machinery.ModuleSpec | None:
        spec = (
            importlib.machinery.PathFinder.find_spec(name, path) if name == 'confluent_kafka.cimpl' else None
        )
        if spec and spec.origin:
            spec.loader = cls(name, spec.origin)
        return spec

    def exec_module(self, module: types.ModuleType) -> None:
        super().exec_module(module)
        for name in {'Producer', 'Consumer', '_AdminClientImpl'} & vars(module).keys():
            setattr(module, name, with_default_ca(getattr(module, name)))


def main() -> None:
    setattr(http.client.HTTPSConnection, 'connect', connect)
    setattr(subprocess.Popen, '__init__', start_with_layers)
    sys.meta_path.insert(0, ConfluentKafkaLoader)

    site_folders = [str(folder) for folder in LAYERS.glob('python/lib/*/site-packages')]
    sys.path[:1] = [str(TASK), *site_folders, str(LAYERS / 'python')]  # The first was this script's folder.
    for folder in site_folders:
        site.addsitedir(folder)

    awslambdaric.__main__.main(sys.argv)


if __name__ == '__main__':
    main()
