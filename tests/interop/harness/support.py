#!/usr/bin/env python3
"""Maintains clients.tsv, which lists the capabilities of each client library. Entries are only ever added.

A test fails if a client loses a listed capability, and reports any new one. As a script, this module writes
the table into engine/FIDELITY.md.
"""

import os
import pathlib
import re

ROOT = pathlib.Path(__file__).resolve().parents[3]
LIST = ROOT / 'tests/interop/clients/clients.tsv'
PAGE = ROOT / 'engine/FIDELITY.md'
BEGIN, END = '<!-- clients: written by tests/interop/harness/support.py -->\n', '<!-- end of clients -->\n'
TITLES = {
    'produce': 'Produce',
    'consume': 'Consume',
    'gzip': 'gzip',
    'snappy': 'snappy',
    'lz4': 'LZ4',
    'zstd': 'Zstandard',
    'idempotence': 'Idempotent producer',
    'transactions': 'Transactions',
    'exactly-once': 'Exactly-once processing',
    'groups': 'Consumer groups',
    'new-groups': 'KIP-848 consumer groups',
    'regex': 'Regex subscriptions',
    'new-regex': 'Regex subscriptions with KIP-848',
    'admin': 'Topics and configs',
    'admin-api': 'Whole admin API',
    'failover': 'Failover after a broker is killed',
}


def rows():
    """Returns [(name, display name, set of capabilities)]."""
    lines = (line.split('\t') for line in LIST.read_text().splitlines() if not line.startswith('#'))
    return [(name, title, set(capabilities.split())) for name, title, capabilities in lines]


def allowed():
    return {name: capabilities for name, _, capabilities in rows()}


def add_capability(client, capability):
    """Reports a new capability, or adds it to clients.tsv if RIPARIUM_GROW is set."""
    if not os.environ.get('RIPARIUM_GROW'):
        print(
            f'{client} has a capability that clients.tsv does not list: {capability}. Run with '
            'RIPARIUM_GROW=1 to add it.'
        )
        return
    head = [line for line in LIST.read_text().splitlines() if line.startswith('#')]
    lines = [
        '\t'.join(
            (
                name,
                title,
                ' '.join(
                    item for item in TITLES if item in capabilities or (name, item) == (client, capability)
                ),
            )
        )
        for name, title, capabilities in rows()
    ]
    LIST.write_text('\n'.join(head + lines) + '\n')


def table():
    """Returns a Markdown table with one row per capability and one column per client."""
    clients = rows()
    lines = [['', *(title for _, title, _ in clients)], ['---'] + [':-:'] * len(clients)]
    lines += [
        [title, *('✓' if item in capabilities else '-' for _, _, capabilities in clients)]
        for item, title in TITLES.items()
    ]
    return BEGIN + ''.join(f'| {" | ".join(line)} |\n' for line in lines) + END


def page():
    """Returns the text of engine/FIDELITY.md with an up-to-date table."""
    return re.sub(re.escape(BEGIN) + '.*' + re.escape(END), lambda _: table(), PAGE.read_text(), flags=re.S)


if __name__ == '__main__':
    PAGE.write_text(page())
