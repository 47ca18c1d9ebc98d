"""Requests for the tests of the gateway in front of an AWS emulator."""

import http.client

from harness import aws


def send(url, method='GET', body=None, **headers):
    """Sends exactly this request. Returns (status, body, headers)."""
    _, _, host, target = url.split('/', 3)
    connection = http.client.HTTPConnection(host, timeout=60)
    connection.request(
        method, '/' + target, body, {name.replace('_', '-'): value for name, value in headers.items()}
    )
    response = connection.getresponse()
    result = response.status, response.read().decode(), response.headers
    connection.close()
    return result


def cluster_in(*subnets, **more):
    request = aws.provisioned(**aws.PLAIN, **more)
    request['BrokerNodeGroupInfo']['ClientSubnets'] = list(subnets)
    return request
