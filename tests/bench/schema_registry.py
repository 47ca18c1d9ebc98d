#!/usr/bin/env python3
"""Measures the schema registry's cost at a cluster's start, its load time and its lookups. Needs wrk and an
idle machine.
"""

import json
import pathlib
import re
import statistics
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
from harness.registry_client import Registry
from harness.server import Folder, Server

SCHEMAS = 10_000


def start_cost(*options):
    """Returns the milliseconds until everything answers, and the resident megabytes."""
    began = time.monotonic()
    with Server('--preset', 'ha', *options) as server:
        if options:
            Registry(server).send('GET', '/subjects')
        return (time.monotonic() - began) * 1000, server.resident_kb() / 1024


def requests_per_second(url):
    output = subprocess.check_output(['wrk', '-t1', '-c16', '-d3', url], text=True)
    assert 'Non-2xx' not in output, output
    return float(re.search(r'Requests/sec:\s+(\S+)', output)[1])


def main():
    pairs = [(start_cost(), start_cost('--schema-registry')) for _ in range(9)]
    for index, unit in enumerate(('ms', 'MB')):
        without, enabled = (statistics.median(pair[side][index] for pair in pairs) for side in (0, 1))
        print(
            f'start: {enabled:.1f} {unit} with the registry, {without:.1f} without ({enabled / without:.2f} '
            'times)'
        )

    with Folder() as folder:
        with Server('--preset', 'ha', '--schema-registry', '--data-dir', folder) as server:
            registry, began = Registry(server), time.monotonic()
            fields = [{'name': f'field_{number}', 'type': 'string'} for number in range(20)]
            for number in range(SCHEMAS):
                registry.send(
                    'POST',
                    f'/subjects/s{number}/versions',
                    {'schema': json.dumps({'type': 'record', 'name': f'R{number}', 'fields': fields})},
                )
            print(f'registrations: {SCHEMAS / (time.monotonic() - began):.0f} a second')

        began = time.monotonic()
        with Server('--data-dir', folder) as server:
            ready = time.monotonic()
            assert len(Registry(server).send('GET', '/subjects')) == SCHEMAS
            print(
                f'loading {SCHEMAS} schemas: {time.monotonic() - ready:.2f} s after a start of '
                f'{ready - began:.2f} s'
            )
            empty, lookups = (
                requests_per_second(server.ready['schema_registry'] + path)
                for path in ('/', '/schemas/ids/5000')
            )
            print(
                f'lookups by ID: {lookups:.0f} a second ({lookups / empty:.2f} times the rate of empty '
                'responses)'
            )


if __name__ == '__main__':
    main()
