"""The handler of function_runtimes_test.py. The event names what it does."""

import logging
import os
import subprocess
import threading

logging.getLogger().setLevel(logging.INFO)


def handle(event, context):
    logging.info('handling %s', event)
    match event:
        case 'return':
            return {'name': context.function_name, 'text': 'chào'}
        case 'return an error':
            return {'errorType': 'None'}
        case 'pid':
            return os.getpid()
        case 'fail without a reason':
            raise Exception
        case 'print success and fail':
            subprocess.run(['echo', '{"status":"ok"}'])
            raise Exception('not stored')
        case 'return too much':
            return 'x' * 7_000_000
        case 'exit':
            os._exit(0)
        case 'hang':
            threading.Event().wait()
