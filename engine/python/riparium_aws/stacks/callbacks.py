"""The URLs to which custom resources respond and wait conditions are signalled. Knowing one is the permission to use it. Any thread."""

import json
import os
import secrets
import urllib.parse

PATH = '/_riparium/stack-response/'

_messages = {}  # By path.


def new_url():
    return os.environ['AWS_ENDPOINT_URL'] + PATH + secrets.token_hex(32)


def listen(url):
    """Returns the list to which the URL's JSON objects are appended."""
    return _messages.setdefault(urllib.parse.urlsplit(url).path, [])


def close(url):
    _messages.pop(urllib.parse.urlsplit(url).path, None)


def deliver(path, body):
    """Returns the HTTP status."""
    messages = _messages.get(path)
    if messages is None:
        return 403

    try:
        messages.append(dict(json.loads(body)))
    except (TypeError, ValueError):
        return 400
    return 200
