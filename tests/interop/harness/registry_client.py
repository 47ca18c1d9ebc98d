"""A client of the schema registry's REST API."""

import base64
import http.client
import json
import urllib.parse


class Registry:
    """One connection to a registry."""

    def __init__(self, server, tls=None, login=None):
        address = urllib.parse.urlsplit(server.ready['schema_registry']).netloc
        self.connection = (
            http.client.HTTPSConnection(address, timeout=60, context=tls)
            if tls
            else http.client.HTTPConnection(address, timeout=60)
        )
        self.headers = (
            {'Authorization': 'Basic ' + base64.b64encode(login.encode()).decode()} if login else {}
        )

    def __del__(self):
        self.connection.close()

    def send(self, method, path, body=None, **headers):
        self.connection.request(method, path, body and json.dumps(body), {**self.headers, **headers})
        return json.loads(self.connection.getresponse().read())

    def register(self, name, subject=None, doc=''):
        schema = json.dumps({'type': 'record', 'name': name, 'doc': doc, 'fields': []})
        return self.send('POST', f'/subjects/{subject or name}/versions', {'schema': schema})
