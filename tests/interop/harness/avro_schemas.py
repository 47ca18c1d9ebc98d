"""Generates Avro schemas, and the changes that people make to them. Field names start with an underscore."""

import json
import random

PRIMITIVES = {
    'null': None,
    'boolean': True,
    'int': -7,
    'long': 2**40,
    'float': 1.5,
    'double': 1e7,
    'bytes': 'ÿ\0',
    'string': 'é\n"',
}
LOGICAL = [
    ('int', 'date'),
    ('int', 'time-millis'),
    ('long', 'time-micros'),
    ('string', 'uuid'),
    ('string', 'date'),
    *(
        ('long', f'{local}timestamp-{unit}')
        for local in ('', 'local-')
        for unit in ('millis', 'micros', 'nanos')
    ),
]
VALUES = [*PRIMITIVES.values(), [], {}, [1, 2.5e-4], {'b': 1, 'a': 'x'}, 'A', 'NaN']


def kind(schema):
    return 'union' if isinstance(schema, list) else schema['type'] if isinstance(schema, dict) else schema


def slots(parent, key):
    """Yields (container, key) for a type and for every type inside it."""
    yield parent, key

    schema = parent[key]
    if isinstance(schema, list):
        for index in range(len(schema)):
            yield from slots(schema, index)
    elif isinstance(schema, dict):
        for field in schema.get('fields', []):
            yield from slots(field, 'type')
        for part in ('items', 'values'):
            if part in schema:
                yield from slots(schema, part)


def default_for(schema):
    if isinstance(schema, list):
        return default_for(schema[0])
    if kind(schema) == 'record':
        return {field['name']: default_for(field['type']) for field in schema['fields']}
    return {**PRIMITIVES, 'array': [], 'map': {}, 'enum': 'A', 'fixed': 'abcd'}[kind(schema)]


class Generator(random.Random):
    def schema(self):
        self.names = []
        return self.named('record', '', 0) if self.random() < 0.8 else self.type('', 0)

    def type(self, space, depth):
        choice = self.choice(
            ['primitive'] * 4
            + ['logical', 'logical', 'decimal', 'enum', 'fixed', 'reference']
            + ['record', 'record', 'array', 'map', 'union', 'union', 'union'] * (depth < 3)
        )
        if choice in ('record', 'enum', 'fixed'):
            return self.named(choice, space, depth)
        if choice in ('array', 'map'):
            return self.annotated(
                {'type': choice, 'items' if choice == 'array' else 'values': self.type(space, depth + 1)}
            )
        if choice == 'union':
            return self.union(space, depth)
        if choice == 'logical':
            return dict(zip(('type', 'logicalType'), self.choice(LOGICAL)))
        if choice == 'decimal':
            return {'type': 'bytes', **self.decimal()}

        visible = [name for name in self.names if '.' in name or not space]
        if choice == 'reference' and visible:
            return ['null', self.choice(visible)]

        primitive = self.choice(list(PRIMITIVES))
        return primitive if self.random() < 0.8 else self.annotated({'type': primitive})

    def union(self, space, depth):
        branches = {}
        for _ in range(self.randint(1, 4)):
            known = len(self.names)
            branch = self.type(space, depth + 1)
            name = isinstance(branch, dict) and branch.get('name') or kind(branch)

            if name == 'union' or name in branches:
                del self.names[known:]
            else:
                branches[name] = branch

        return list(branches.values()) or ['null']

    def decimal(self):
        return {
            'logicalType': 'decimal',
            'precision': self.choice([1, 9, 10, 38, 39]),
            'scale': self.choice([0, 2, 9]),
        }

    def named(self, choice, space, depth):
        schema = {'type': choice, 'name': f'T{len(self.names)}'}
        if self.random() < 0.4:
            space = schema['namespace'] = self.choice(['', 'shop', 'shop.eu'])
        self.names.append(f'{space}.{schema["name"]}'.lstrip('.'))
        if self.random() < 0.2:
            schema['name'] = self.names[-1]

        if choice == 'record':
            schema['fields'] = [self.field(f'_{i}', space, depth) for i in range(self.randint(1, 4))]
        elif choice == 'enum':
            schema.update(self.choice([{}, {'default': 'A'}]), symbols=list('ABC'[: self.randint(1, 3)]))
        else:
            schema.update(
                self.choice([{}, self.decimal(), {'logicalType': 'uuid'}]), size=self.choice([4, 16])
            )
        return self.annotated(schema)

    def field(self, name, space, depth):
        field = {'name': name, 'type': self.type(space, depth + 1)}
        if self.random() < 0.4:
            field['default'] = default_for(field['type'])
        return self.annotated(field)

    def annotated(self, schema):
        extras = [
            ('doc', 'Tiền\t\x1f'),
            ('custom', self.choice(VALUES)),
            ('aliases', ['Z', 'old.Y']),
            ('order', self.choice(['ascending', 'IGNORE'])),
        ]
        members = [*schema.items(), *(extra for extra in extras if self.random() < 0.1)]
        return dict(self.sample(members, len(members)))

    def changed(self, schema):
        """Returns a changed copy of the latest schema. It may be invalid."""
        root = [json.loads(json.dumps(schema))]
        for _ in range(self.randint(1, 2)):
            parent, key = self.choice(list(slots(root, 0)))
            parent[key] = self.choice(self.variants(parent[key]))
        return root[0]

    def variants(self, old):
        other = self.type('', 2)
        if isinstance(old, list):
            return [old[::-1], old[1:], old + [other], *old[:1]]
        if isinstance(old, str) or 'name' not in old:
            similar = (
                ['string', 'bytes']
                if kind(old) in ('string', 'bytes')
                else ['int', 'long', 'float', 'double']
            )
            return [other, [old, 'null'], *self.sample(similar, 2)]

        changes = [
            {'name': self.choice(['New', 'New', 'Mới', '1st', 'a-b', 'int'])},
            {'name': 'New', 'aliases': [old['name']]},
            {'namespace': self.choice(['moved', 'moved', 'a-b'])},
        ]
        if kind(old) == 'fixed':
            changes += [{'size': self.choice([4, 5, -1, '4'])}]
        elif kind(old) == 'enum':
            changes += [
                {'symbols': old['symbols'] + [self.choice('ADE?')]},
                {'symbols': ['A']},
                {'default': 'B'},
            ]
        elif old['fields']:
            first, *rest = self.sample(old['fields'], len(old['fields']))
            changes += [
                {'fields': fields}
                for fields in (
                    rest,
                    [first, *rest, self.field(self.choice(['_new', '_3']), '', 1)],
                    [{**first, 'name': '_renamed'}, *rest],
                    [{**first, 'name': '_renamed', 'aliases': [first['name']]}, *rest],
                    [{**first, 'aliases': ['_1']}, *rest],
                    [
                        {
                            **first,
                            'default': self.choice(
                                [value for value in VALUES if not isinstance(value, dict)]
                            ),
                        },
                        *rest,
                    ],
                )
            ]

        variants = [{**old, **change} for change in changes]
        return [*variants, [{**self.choice(variants), 'namespace': 'twin'}, self.choice(variants)]]
