"""Compares engine/serde/protobuf with the current protoc and Python library, on generated schemas and
records.

RIPARIUM_SEED repeats a run, and PROTOBUF_SCHEMAS sets its length.
"""

import base64
import json
import os
import pathlib
import random
import struct
import subprocess
import sys
import tempfile
import unittest

from harness import registries
from harness.protobuf_schemas import COMMON, SYNTAXES, Generator
from harness.server import BIN

try:
    LIBRARY = registries.toolchain('protoc')
except registries.Unreachable as reason:
    registries.skip_or_fail(reason)
sys.path.insert(0, str(LIBRARY))
sys.modules.pop('google', None)  # The distribution's protobuf package registers this namespace at startup.
from google.protobuf import descriptor_pb2, descriptor_pool, json_format, message_factory
from grpc_tools import protoc

SEED = int(os.environ.get('RIPARIUM_SEED', random.randrange(1 << 32)))
SCHEMAS = int(os.environ.get('PROTOBUF_SCHEMAS', 200))


def compile_with_protoc(text):
    """Returns the FileDescriptorProtos by name."""
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        (folder / 'common.proto').write_text(COMMON)
        (folder / 'default').write_text(text)
        assert (
            protoc.main(
                [
                    'protoc',
                    f'-I{folder}',
                    f'-I{LIBRARY}/grpc_tools/_proto',
                    f'-I{LIBRARY}',
                    '--include_imports',
                    f'-o{folder}/out',
                    'default',
                ]
            )
            == 0
        ), text
        return {
            file.name: file
            for file in descriptor_pb2.FileDescriptorSet.FromString((folder / 'out').read_bytes()).file
        }


def in_base64(file):
    return base64.b64encode(file.SerializeToString())


def is_map(field):
    return field.message_type and field.message_type.GetOptions().map_entry


def random_scalar(rng, field):
    def integers(low, high):
        return [0, 1, low, high - 1, rng.randrange(low, high)]

    if field.enum_type:
        return rng.choice(field.enum_type.values).number
    if field.type == field.TYPE_BYTES:
        return rng.choice([b'', b'text', b'0x12', rng.randbytes(5)])

    reals = [0.0, 0.1, float('-inf'), rng.uniform(-1e30, 1e30)]
    return rng.choice(
        {
            field.CPPTYPE_INT32: integers(-(2**31), 2**31),
            field.CPPTYPE_INT64: integers(-(2**63), 2**63),
            field.CPPTYPE_UINT32: integers(0, 2**32),
            field.CPPTYPE_UINT64: integers(0, 2**64),
            field.CPPTYPE_BOOL: [False, True],
            field.CPPTYPE_STRING: ['', 'a', '"\n\0é😀'],
            field.CPPTYPE_FLOAT: reals,
            field.CPPTYPE_DOUBLE: reals,
        }[field.cpp_type]
    )


def fill(rng, message, depth=0):
    kind = message.DESCRIPTOR
    message.SetInParent()

    special = {
        'Timestamp': ['0001-01-01T00:00:00Z', '1969-12-31T23:59:59.5Z', '2026-02-28T01:02:03.000000004Z'],
        'Duration': ['0s', '-0.25s', '-315576000000s'],
        'Struct': [{}, {'a': [None, {'b': 1.5}]}],
        'Value': [None, 0, '', False, [], {}],
        'ListValue': [[], [1, 'a']],
        'FieldMask': ['a.b,c'],
        'Any': [{}, {'@type': 'x/google.protobuf.Duration', 'value': '1s'}],
    }
    if kind.name in special:
        json_format.ParseDict(rng.choice(special[kind.name]), message, descriptor_pool=kind.file.pool)
        return message

    for field in [*kind.fields, *kind.file.pool.FindAllExtensions(kind)]:
        value = message.Extensions[field] if field.is_extension else getattr(message, field.name)
        for _ in range(rng.randrange(3) if depth < 3 else 0):
            if is_map(field):
                key, element = field.message_type.fields
                if element.message_type:
                    fill(rng, value[random_scalar(rng, key)], depth + 1)
                else:
                    value[random_scalar(rng, key)] = random_scalar(rng, element)
            elif field.message_type:
                fill(rng, value.add() if field.is_repeated else value, depth + 1)
            elif field.is_repeated:
                value.append(random_scalar(rng, field))
            else:
                setattr(message, field.name, random_scalar(rng, field))

    return message


class ProtobufTest(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.rng = random.Random(SEED)
        self.peer = self.enterContext(
            subprocess.Popen(
                [BIN.parent / 'tests/protobuf_peer'],
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
            )
        )

    def call(self, *request, may_fail=False):
        self.peer.stdin.write(
            b''.join(base64.b64encode(a.encode() if isinstance(a, str) else a) + b',' for a in request)
            + b'\n'
        )
        self.peer.stdin.flush()
        line = self.peer.stdout.readline()
        self.assertIn(line[:1], (b'+', b'-'), f'the peer crashed or logged {line} on {request}')
        result = base64.b64decode(line[1:])
        self.assertTrue(may_fail or line[:1] == b'+', (result, request))
        return result

    def schemas(self):
        for i in range(SCHEMAS):
            text = Generator(self.rng, SYNTAXES[i % len(SYNTAXES)]).file()
            files = compile_with_protoc(text)
            pool = descriptor_pool.DescriptorPool()
            for file in files.values():
                pool.Add(file)
            yield text, files, lambda name: message_factory.GetMessageClass(pool.FindMessageTypeByName(name))

    def check_value(self, field, value, shown):
        if field.message_type:
            return self.check_message(value, shown)
        if field.enum_type:
            shown = field.enum_type.values_by_name[shown].number
        elif field.type == field.TYPE_BYTES:
            shown = base64.b64decode(shown)
        elif field.type in (field.TYPE_FLOAT, field.TYPE_DOUBLE):
            value, shown = (
                struct.pack('f' if field.type == field.TYPE_FLOAT else 'd', float(x)) for x in (value, shown)
            )
        return self.assertEqual(shown, value)

    def check_message(self, message, shown):
        kind = message.DESCRIPTOR
        if kind.file.package == 'google.protobuf':
            expected = json_format.MessageToDict(message, descriptor_pool=kind.file.pool)
            self.assertEqual(shown, int(expected) if kind.name == 'Int64Value' else expected)
            return

        implicit = {field: getattr(message, field.name) for field in kind.fields if not field.has_presence}
        for field, value in {**implicit, **dict(message.ListFields())}.items():
            name = f'[{field.full_name}]' if field.is_extension else field.name
            if not field.is_repeated:
                self.check_value(field, value, shown.pop(name))
                continue

            elements = shown.pop(name, [])
            self.assertEqual(len(elements), len(value))
            for i, item in enumerate(value):
                if is_map(field):
                    self.check_value(
                        field.message_type.fields[1],
                        value[item],
                        elements[item if isinstance(item, str) else json.dumps(item)],
                    )
                else:
                    self.check_value(field, item, elements[i])

        self.assertEqual(shown, {})

    def test_text_and_descriptors_are_the_same_schema(self):
        for text, files, class_of in self.schemas():

            def described(data):
                return str(class_of('google.protobuf.FileDescriptorProto').FromString(base64.b64decode(data)))

            original = in_base64(files['default'])
            printed = self.call('parse', text, COMMON).decode()
            normalized = self.call('normalized').decode()

            from_descriptor = self.call('parse', original, in_base64(files['common.proto'])).decode()
            if (
                'option map_entry' not in from_descriptor
            ):  # It keeps the entries that precede nested messages.
                self.assertEqual(from_descriptor, printed)
            self.assertEqual(self.call('normalized').decode(), normalized)
            self.assertEqual(described(self.call('serialized')), described(original))

            self.assertEqual(
                described(in_base64(compile_with_protoc(printed)['default'])), described(original)
            )
            self.call('parse', in_base64(compile_with_protoc(normalized)['default']), COMMON)
            self.assertEqual(self.call('normalized').decode(), normalized)

    def test_records_are_read_and_written_like_the_library(self):
        for text, _, class_of in self.schemas():
            self.call('parse', text, COMMON)

            for name in ['shop.v1.M0', 'shop.v1.M1', 'shop.v1.M2'] * 4:
                kind = class_of(name)
                record = b''.join(
                    fill(self.rng, kind()).SerializeToString() for _ in range(self.rng.randint(1, 2))
                )
                message, shown = kind.FromString(record), self.call('decode', name, record)
                self.check_message(message, json.loads(shown))

                written = self.call('encode', name, shown)
                self.assertEqual(kind.FromString(written), message)
                self.assertEqual(len(written), message.ByteSize())

            sample = self.call('encode', name, self.call('sample', name))
            self.check_message(kind.FromString(sample), json.loads(self.call('decode', name, sample)))

    def test_bundled_files_are_valid(self):
        paths = [f'google/type/{file.name}' for file in LIBRARY.glob('google/type/*.proto')]
        paths += [
            f'google/protobuf/{file.name}'
            for file in LIBRARY.glob('grpc_tools/_proto/google/protobuf/*.proto')
        ]
        self.assertGreater(len(paths), 30)
        self.call('parse', ''.join(f'import "{path}";' for path in paths), '')

    def test_damaged_schemas_neither_crash_nor_log(self):
        for text, files, _ in self.schemas():
            for original, wrap in [
                (text.encode(), bytes),
                (files['default'].SerializeToString(), base64.b64encode),
            ] * 10:
                damaged = bytearray(original)
                damaged[self.rng.randrange(len(damaged))] = self.rng.choice(
                    [self.rng.choice(original), self.rng.randrange(256)]
                )
                self.assertNotIn(
                    b'libprotobuf rejected', self.call('parse', wrap(damaged), COMMON, may_fail=True)
                )


if __name__ == '__main__':
    print(f'RIPARIUM_SEED={SEED}', flush=True)
    unittest.main()
