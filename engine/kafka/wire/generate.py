#!/usr/bin/env python3
"""generate.py FOLDER: writes the structs of messages/**/*.schema, and the list of all messages, into FOLDER.

messages/README.md describes the schemas. Unchanged files keep their time, so that they are not compiled
again.
"""

import dataclasses
import json
import pathlib
import re
import sys

HERE = pathlib.Path(__file__).resolve().parent
NUMBERS = {name: f'std::{name}_t' for name in ('int8', 'int16', 'uint16', 'int32', 'uint32', 'int64')}
NUMBERS |= {'bool': 'bool', 'float64': 'double'}
TYPES = NUMBERS | {
    'string': 'std::string',
    'bytes': 'std::vector<Byte>',
    'uuid': 'base::Uuid',
    'records': 'Records',
}
DECLARATION = re.compile(
    r"""(?P<kind>request|response|data|struct|import)\ (?P<type>[\w/]+)
    (\ key\ (?P<key>\d+))? (\ versions\ (?P<min>\d+)-(?P<max>\d+))?
    (\ flexible\ (?P<flexible_since>\d+)\+)? (\ unstable\ (?P<unstable_since>\d+)\+)?""",
    re.X,
)
FIELD = re.compile(
    r"""(?P<name>\w+):\ (?P<array>\[\])?(?P<type>\w+)
    (\ (?P<since>\d+)(\+|-(?P<until>\d+)))? (\ tag\ (?P<tag>\d+))?
    (?P<null>\ null(\ (?P<nullable_since>\d+)\+)?)? (?P<never_compact>\ never_compact)?
    (\ =\ (?P<or_else>-?\d+|true))? (\ +"(?P<about>.*)")?""",
    re.X,
)


@dataclasses.dataclass
class Node:
    """A line of a schema, and the fields that are indented below it."""

    parts: dict
    fields: list = dataclasses.field(default_factory=list)


def parse(path):
    parents = [Node({})]
    for number, line in enumerate(path.read_text().splitlines(), 1):
        text = line.lstrip(' ')
        if not text or text.startswith('#'):
            continue

        depth, is_odd = divmod(len(line) - len(text), 2)
        match = (FIELD if depth else DECLARATION).fullmatch(text)
        if not match or is_odd or depth >= len(parents) or parents[depth].parts.get('type') in TYPES:
            sys.exit(f'{path}:{number}: invalid syntax or indentation. See {HERE / "messages/README.md"}.')

        parents[depth + 1 :] = [Node(match.groupdict())]
        parents[depth].fields.append(parents[-1])

    return parents[0].fields


def initializer(parts, *names):
    return '{' + ', '.join(f'.{name} = {parts[name]}' for name in names if parts[name]) + '}'


def member(parts):
    cpp = TYPES.get(parts['type'], parts['type'])
    if parts['array']:
        cpp = f'std::vector<{cpp}>'
    if parts['null'] and cpp != 'Records':
        cpp = f'std::optional<{cpp}>'
    default = parts['or_else'] or ('false' if cpp == 'bool' else '0' if cpp in NUMBERS.values() else '')
    if parts['null'] and parts['tag'] and not parts['array'] and parts['type'] not in TYPES:
        # Kafka reads an absent tagged struct as one with default fields, and not as null.
        default = f'{parts["type"]}()'
    return f'{cpp} {parts["name"]}{default and " = " + default};' + (
        f' ///< {parts["about"]}' if parts['about'] else ''
    )


def nested(node):
    """Yields the fields that declare a struct, each after the structs that it contains."""
    for field in node.fields:
        if field.fields:
            yield from nested(field)
            yield field


def declaration(node):
    parts, base, body = node.parts, 'Struct', []
    if parts.get('max'):
        base = f'MessageOf<{parts["type"]}>'
        api = {**parts, 'versions': f'{{{parts["min"]}, {parts["max"]}}}'}
        body.append(
            'static constexpr Api '
            f'api{initializer(api, "key", "versions", "flexible_since", "unstable_since")};'
        )
    if 'kind' in parts:
        body += [line for struct in nested(node) for line in declaration(struct)]
    body += [*(member(field.parts) for field in node.fields), 'void fields(Visitor& v) override;']
    return [f'struct {parts["type"]} final : {base} {{', *('    ' + line for line in body), '};']


def definition(node, scope=''):
    yield f'void {scope}{node.parts["type"]}::fields([[maybe_unused]] Visitor& v) {{'
    for field in node.fields:
        parts = {
            **field.parts,
            'never_compact': field.parts['never_compact'] and 'true',
            'about': field.parts['about'] and json.dumps(field.parts['about']),
        }
        if parts['type'] == 'records' and not parts['null']:
            parts['nullable_since'] = 'no_version'
        spec = initializer(
            parts, 'since', 'until', 'tag', 'or_else', 'nullable_since', 'never_compact', 'about'
        )
        yield f'    v.field("{parts["name"]}", {parts["name"]}, {spec});'
    yield '}'


def registry(messages):
    yield 'std::span<const MessageType> message_types() {\n    static constexpr MessageType types[] = {'
    for kind in ('request', 'response', 'data'):
        for parts in sorted(
            (parts for parts in messages if parts['kind'] == kind), key=lambda it: int(it['key'] or -1)
        ):
            yield f'        message_type<{parts["type"]}>(MessageKind::{kind}, "{parts["type"]}"),'
    yield '    };\n    return types;\n}'


def write(path, source, includes, lines):
    text = '\n'.join(
        [
            f'// Generated from engine/kafka/wire/{source}: do not edit.',
            '#pragma once' * (path.suffix == '.h'),
            *(f'#include {name}' for name in includes),
            'namespace wire {',
            *lines,
            '}',
            '',
        ]
    )
    path.parent.mkdir(parents=True, exist_ok=True)
    if not path.exists() or path.read_text() != text:
        path.write_text(text)


def main(folder):
    headers, messages = [], []
    for path in sorted(HERE.rglob('*.schema')):
        source = path.relative_to(HERE)
        includes = ['"base/uuid.h"', '"kafka/wire/message.h"', '<optional>', '<string>', '<vector>']
        declarations, definitions = [], []

        for node in parse(path):
            name = node.parts['type']
            if node.parts['kind'] == 'import':
                includes.append(f'"kafka/wire/messages/{name}.h"')
                continue

            messages.append(node.parts)
            declarations += declaration(node)
            definitions += definition(node)
            definitions += [line for struct in nested(node) for line in definition(struct, f'{name}::')]

        headers.append(f'"kafka/wire/{source.with_suffix(".h")}"')
        write(folder / source.with_suffix('.h'), source, includes, declarations)
        write(
            folder / source.with_suffix('.cpp'), source, [headers[-1], '"kafka/wire/visitor.h"'], definitions
        )

    write(folder / 'message_types.cpp', 'messages', ['"kafka/wire/registry.h"', *headers], registry(messages))


if __name__ == '__main__':
    main(pathlib.Path(sys.argv[1]))
