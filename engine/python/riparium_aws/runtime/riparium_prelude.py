"""Runs before a Python function, and adapts what common providers of custom resources assume about AWS."""

import http.client
import os
import subprocess
import sys

connect_with_tls = http.client.HTTPSConnection.connect
start_process = subprocess.Popen.__init__


def connect(connection):
    """The gateway has no TLS, and crhelper ignores the scheme of a ResponseURL."""
    is_gateway = f'http://{connection.host}:{connection.port}' == os.environ.get('AWS_ENDPOINT_URL')
    (http.client.HTTPConnection.connect if is_gateway else connect_with_tls)(connection)


def start_with_layers(process, args, *more, **options):
    """CDK's BucketDeployment runs the AWS CLI from a layer in /opt, with a configuration in /tmp, where other users can write."""
    if isinstance(args, list) and args[:1] == ['/opt/awscli/aws']:
        scripts = [
            f'{layer}/awscli/aws' for layer in os.environ.get('_LAMBDA_LAYERS_DIRS', '').split(os.pathsep)
        ]
        if script := next(filter(os.path.exists, scripts), None):
            args = [sys.executable, script, *args[1:]]
            options['env'] = {**(options.get('env') or os.environ), 'AWS_CONFIG_FILE': script + '.config'}
    start_process(process, args, *more, **options)


http.client.HTTPSConnection.connect = connect
subprocess.Popen.__init__ = start_with_layers
