"""Lists the names that users' scripts and files contain, one text for each:

    topic delete                     A command
    topic delete --yes               Its option, or a short flag
    consume --output json            A word that an option accepts
    --timeout                        An option that the commands share
    topic list [].name: string       A key of a command's JSON, with its type
    cluster-file .topics[].name      A key of a cluster, scenario or lab file
    cluster-file .preset ha          A word that such a key accepts

As a script, it prints those of the programs in RIPARIUM_BIN.
"""

import itertools
import json
import os
import pathlib
import re
import subprocess

from harness.control import await_settled
from harness.server import BIN, ROOT, Folder, Server, ripariumctl, run_cli

CLI_JSON = ROOT / 'tests/data/cli_json.txt'
TYPES = {dict: 'object', list: 'array', str: 'string', bool: 'boolean', int: 'number', float: 'number'}
ALIASES = {'list': 'ls', 'delete': 'rm'}
SCENARIO = {
    'name': 'names',
    'preset': 'single',
    'topics': [{'name': 'orders', 'partitions': 1}],
    'load': [{'produce': 'orders', 'rate': 50}],
    'steps': [{'wait': '1s'}],
    'checks': {'delivery': 'none'},
}


def shape(value, path=''):
    """Yields a line such as ".brokers[].id: number" for each value. A key that is not a word, such as a
    config's name, becomes *.
    """
    if isinstance(value, dict) and value:
        for key, member in value.items():
            yield from shape(member, f'{path}.{key if key.isidentifier() else "*"}')
    elif isinstance(value, list) and value:
        for item in value:
            yield from shape(item, path + '[]')
    if value is not None and path:
        yield f'{path}: {TYPES[type(value)]}'


def json_names(source, text):
    """`text` has one JSON value, or several in a row."""
    names = set()
    while text := text.lstrip():
        value, end = json.JSONDecoder().raw_decode(text)
        names |= {f'{source} {entry}' for entry in shape(value)}
        text = text[end:]
    return names


def spellings_in(section):
    """Maps each option in a part of the man page to its spellings, also with each word that it accepts."""
    found = {}
    for letter, name, value in re.findall(r'(?m)^\.TP\n(?:(-\w), )?(--\S+) ?(.*)', section):
        words = value.split('|') if re.fullmatch(r'[\w.-]+(\|[\w.-]+)+', value) else []
        found[name] = {name, letter or name, *(f'{name} {word}' for word in words if not word.isupper())}
    return found


def command_names():
    page = re.sub(r'\\f[BIR]', '', ripariumctl('man-page')).replace('\\-', '-')
    introduction, *sections = page.split('\n.SS ')
    shared = spellings_in(introduction)
    names = set().union(*shared.values())

    for section in sections:
        options = shared | spellings_in(section)
        usage = re.match(r'[a-z0-9|-]+( [a-z][a-z0-9|-]*(?=\s))*', section)[0]
        for words in itertools.product(*(word.split('|') for word in usage.split())):
            command = ' '.join(words)
            # Only the completion knows which of the shared options a command takes.
            offered = re.findall(r'(?m)^--\S+', ripariumctl('__complete', *words, '-'))
            names |= {command, *(f'{command} {it}' for name in offered for it in options.get(name, [name]))}

            alias = [*words[:-1], ALIASES.get(words[-1])]
            if alias[-1] and f' {command}' in run_cli(*alias, '--help', code=None).stdout.partition('\n')[0]:
                names.add(' '.join(alias))
    return names


def window_names():
    text = subprocess.check_output([BIN / 'riparium', '--help'], text=True)
    return {f'riparium {option}' for option in re.findall(r'(?m)^  (?:-\w, )?(--[\w-]+)', text)}


def schema_paths(schema, definitions, path=''):
    if '$ref' in schema:
        yield from schema_paths(definitions[schema['$ref'].rpartition('/')[2]], definitions, path)
    for branch in *schema.get('oneOf', []), *schema.get('anyOf', []), *schema.get('allOf', []):
        yield from schema_paths(branch, definitions, path)

    for key, member in schema.get('properties', {}).items():
        yield f'{path}.{key}'
        yield from schema_paths(member, definitions, f'{path}.{key}')
    for keyword, step in ('items', '[]'), ('additionalProperties', '.*'):
        if isinstance(schema.get(keyword), dict):
            yield from schema_paths(schema[keyword], definitions, path + step)
    yield from (f'{path} {word}' for word in schema.get('enum', []))


def cluster_file_names():
    """cluster_files/document_test.py checks that the schema is that of the parser."""
    schema = json.loads(ripariumctl('cluster', 'file-schema'))
    return {f'cluster-file {path}' for path in schema_paths(schema, schema['definitions'])}


def scenario_names(folder):
    file = folder / 'scenario.json'
    file.write_text(json.dumps(SCENARIO))

    names = set()
    for line in ripariumctl('scenario', 'run', file, '--yes', '-o', 'json', cwd=folder).splitlines():
        event = json.loads(line)
        event.pop('texts', None)  # Its shape follows the wording of the messages.
        if event['event'] != 'sample':  # Its keys depend on what has been measured so far.
            names |= json_names(f'scenario run {event["event"]}', json.dumps(event))
    return names


def output_names():
    """The JSON of the commands that cli_json.txt lacks, and of the files that commands write."""
    with Folder() as name, Server('--preset', 'ha', '--data-dir', f'{name}/source') as source:
        folder = pathlib.Path(name)
        source.ctl('topic', 'create', 'orders', '--partitions', 1)
        source.ctl('produce', 'orders', '--key', 'a', '--header', 'b=c', stdin='text\n')
        await_settled(source.ready['data_dir'])

        # Another program can have that port.
        ready = {key: value for key, value in source.ready.items() if key != 'default_port'}
        names = json_names('serve', json.dumps(ready)) | scenario_names(folder)
        for command, arguments in (
            ('consume', 'orders'),
            ('topic trace', 'orders --key a'),
            ('reassign plan', '--replication-factor 2 --topic orders'),
            ('cluster what-if', '--az b'),
        ):
            names |= json_names(command, source.ctl(*command.split(), *arguments.split(), '-o', 'json'))

        with Server('--preset', 'single', '--data-dir', folder / 'target'):
            between = '--from', folder / 'source', '--to', folder / 'target'
            names |= json_names('copy', ripariumctl('copy', *between, '--topic', 'orders', '-o', 'json'))

        configuration = {**os.environ, 'XDG_CONFIG_HOME': name}
        ripariumctl('context', 'create', 'shop', '-b', source.bootstrap, env=configuration)
        context = json.loads((folder / 'riparium/contexts/shop.json').read_text())
        return names | json_names('context-file', json.dumps(context))


def current_names():
    """All except those of the window. cli/ctl_json_test.py checks cli_json.txt against the commands."""
    return command_names() | cluster_file_names() | output_names() | set(CLI_JSON.read_text().splitlines())


if __name__ == '__main__':
    print(*sorted(current_names() | window_names()), sep='\n')
