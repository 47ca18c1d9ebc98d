"""Generates random .proto files for protobuf_slow_test.py."""

import itertools

SYNTAXES = ('syntax = "proto2";', 'syntax = "proto3";', 'edition = "2023";', 'edition = "2024";')
KEYS = 'int32 int64 uint32 uint64 sint32 sint64 fixed32 fixed64 sfixed32 sfixed64 bool string'.split()
SCALARS = [*KEYS, 'float', 'double', 'bytes', 'common.Level']
WELL_KNOWN = (
    'Timestamp Duration Struct Value ListValue Any FieldMask Int64Value StringValue BoolValue'.split()
)
MESSAGES = [
    'M0',
    'M1',
    '.shop.v1.M2',
    'common.Note',
    'google.type.Money',
    *(f'google.protobuf.{name}' for name in WELL_KNOWN),
]
IMPORTS = [
    'common',
    'google/type/money',
    *(f'google/protobuf/{name}' for name in 'timestamp duration struct any field_mask wrappers'.split()),
]
DEFAULTS = {
    'float': '0.1',
    'double': '-inf',
    'string': r'"é\n\""',
    'bytes': r'"\xff\0"',
    'sint64': '-0x10',
    'common.Level': 'HIGH',
}
OPTIONS = [
    'deprecated = true',
    'debug_redact = true',
    '(common.weight) = -1.5',
    '(common.note).level = HIGH',
    '(common.note) = { sizes: [1, 2] text: "a" "b" tags { key: "z" value: 1 } tags: < key: "a" value: 2 > }',
]
COMMON = """edition = "2023"; package common; import "google/protobuf/descriptor.proto";
enum Level { option allow_alias = true; LOW = 0; HIGH = 5; TOP = 5; NEGATIVE = -1; reserved 9 to max; }
message Note { string text = 1; repeated sint32 sizes = 2; map<string, int32> tags = 3; Level level = 4; }
extend google.protobuf.FieldOptions { Note note = 50000; float weight = 50001; }
"""


class Generator:
    def __init__(self, rng, syntax):
        self.rng, self.syntax, self.ids = rng, syntax, itertools.count()
        self.proto2, self.proto3, self.editions = 'proto2' in syntax, 'proto3' in syntax, 'edition' in syntax

    def file(self):
        lines = [
            self.syntax,
            'package shop.v1;',
            *(f'import "{path}.proto";' for path in IMPORTS),
            'option java_package = "a.b";',
        ]
        if self.editions:
            features = [
                'field_presence = IMPLICIT',
                'message_encoding = DELIMITED',
                'repeated_field_encoding = EXPANDED',
            ]
            lines += [
                f'option features.{feature};' for feature in self.rng.sample(features, self.rng.randrange(3))
            ]

        for i in range(3):
            visibility = self.rng.choice(['', 'export', 'local']) if '2024' in self.syntax else ''
            lines.append(f'{visibility} message M{i} {self.body(0)}')

        if not self.proto3:
            lines.append('extend M0 { repeated sint32 extra = 5000; }')
        return '\n'.join(
            [*lines, 'service Shop { rpc Get(M0) returns (stream M1) { option deprecated = true; } }']
        )

    def body(self, depth):
        numbers = iter(self.rng.sample(range(1, 3000), 30))
        lines = [self.member(numbers, depth) for _ in range(self.rng.randrange(1, 10))]
        lines += ['reserved 4000 to 4010;', 'reserved old;' if self.editions else 'reserved "old";']
        return '\n'.join(['{', *lines, '' if self.proto3 else 'extensions 5000 to max;', '}'])

    def member(self, numbers, depth):
        kind, name = self.rng.randrange(9), next(self.ids)
        if kind == 0 and depth < 2:
            return f'message N{name} {self.body(depth + 1)} repeated N{name} nested{name} = {next(numbers)};'
        if kind == 1 and depth < 2 and self.proto2:
            return f'optional group G{name} = {next(numbers)} {self.body(depth + 1)}'
        if kind == 2:
            return (
                f'map<{self.rng.choice(KEYS)}, {self.rng.choice(SCALARS + MESSAGES)}> map{name} = '
                f'{next(numbers)};'
            )
        if kind == 3:
            return f'oneof choice{name} {{ {" ".join(self.field("", next(numbers)) for _ in range(3))} }}'

        labels = ['repeated', 'optional' if self.proto2 else '', '' if self.editions else 'optional']
        return self.field(self.rng.choice(labels), next(numbers))

    def field(self, label, number):
        kind, name = self.rng.choice(SCALARS + MESSAGES), next(self.ids)
        options = self.rng.sample([*OPTIONS, f'json_name = "j{name}"'], self.rng.randrange(2))
        if self.proto2 and label == 'optional' and kind in DEFAULTS:
            options.append(f'default = {DEFAULTS[kind]}')
        if label == 'repeated' and 'int' in kind and not self.editions:
            options.append(f'packed = {self.rng.choice(["true", "false"])}')
        if self.editions and kind in MESSAGES and self.rng.random() < 0.3:
            options.append('features.message_encoding = DELIMITED')
        return f'{label} {kind} the_field{name} = {number}' + (
            f' [{", ".join(options)}];' if options else ';'
        )
