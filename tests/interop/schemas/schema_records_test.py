"""Filters, copies, samples and load generation with ripariumctl,
on records of confluent-kafka's serializers.
"""

import gzip
import json
import pathlib
import subprocess
import unittest

from harness import serializers
from harness.serializers import ORDER, TYPES
from harness.server import CTL, Folder, run_cli, serve
from harness.waiting import until


def order_options(kind):
    """Order is not the first message of its .proto file."""
    return [
        '--value-subject',
        f'{kind}-value',
        *(['--value-message', 'shop.Order'] if kind == 'PROTOBUF' else []),
    ]


class SchemaRecords(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        serve(cls, '--preset', 'single', '--schema-registry')
        cls.python = serializers.Python(cls.server)
        cls.records = [cls.python.write(kind, kind, ORDER) for kind in TYPES]

    def ctl(self, *arguments, stdin=b'', code=0):
        return run_cli(*arguments, '--data-dir', self.data_dir, code=code, stdin=stdin)

    def create(self, topic, records=()):
        self.ctl('topic', 'create', topic, '--partitions', '1')
        for record in records:
            self.ctl('produce', topic, '--whole', stdin=record)

    def test_filters_and_text_search_see_decoded_values(self):
        self.create('mixed', self.records)
        for search in (
            ('--where', '$.total.cents == -250'),
            ('--grep', '"state":"PAID"'),
            ('--grep', 'PAID', '--tail', '3'),
        ):
            self.assertEqual(self.ctl('consume', 'mixed', *search, '--format', '%o').stdout, b'012')

    def test_a_key_is_found_as_it_is_displayed(self):
        self.create('keyed')
        self.ctl('schema', 'register', 'names', '-', '--type', 'avro', stdin=b'"string"')
        self.ctl('produce', 'keyed', '--key', 'ann', '--key-subject', 'names', stdin=b'first\n')
        self.create('numbered')
        self.ctl('produce', 'numbered', '--json', stdin=b'{"key":{"base64":"AAAAAAAAACo="},"value":"first"}')

        for topic, key in ('keyed', 'ann'), ('keyed', '"ann"'), ('numbered', '42'):
            for options in [], ['--latest-per-key']:
                self.assertEqual(self.ctl('consume', topic, '--key', key, *options).stdout, b'first\n')
            self.assertIn(f'{topic}-0 @ 0'.encode(), self.ctl('topic', 'trace', topic, '--key', key).stdout)
            self.assertEqual(self.ctl('consume', topic, '--key', '7').stdout, b'')

    def test_a_search_fails_if_it_cannot_look_into_records(self):
        self.create('opaque', [gzip.compress(b'Ada ' * 20)[2:], b'\0\0\0\x30\x39\x02\x04\x06\x08', b'Ada'])

        for search in ('--grep', 'Ada'), ('--where', '$ ~ "Ada"'):
            done = self.ctl('consume', 'opaque', *search, code=1)
            self.assertEqual(done.stdout, b'Ada\n')
            self.assertIn(b'2 records', done.stderr)

    def test_text_in_another_filter_syntax_gets_a_hint(self):
        self.create('hinted', [b'{"status":"FAILED"}'])
        done = self.ctl('consume', 'hinted', '--grep', 'status:FAILED')
        self.assertIn(b'$.status == "FAILED"', done.stderr)

    def test_a_trace_follows_and_compares_a_field_across_formats(self):
        self.create('traced', self.records)
        trace = json.loads(
            self.ctl('topic', 'trace', 'traced', '--field', 'total.cents=-250', '-o', 'json').stdout
        )
        self.assertEqual([record['changes'] for record in trace['records']], [[]] * 3)

    def test_a_json_export_is_readable_and_imports_as_the_same_bytes(self):
        self.create('source', self.records)
        self.create('copy')
        exported = self.ctl('consume', 'source', '-o', 'json').stdout
        self.assertEqual([json.loads(line)['value'] for line in exported.splitlines()], [ORDER] * 3)
        self.ctl('produce', 'copy', '--json', stdin=exported)
        self.assertEqual(
            self.ctl('consume', 'copy', '--raw', '--format', '%s').stdout, b''.join(self.records)
        )

    def test_an_edited_export_is_written_as_edited_with_its_schema(self):
        self.create('original', self.records)
        self.create('edited')
        lines = [
            json.loads(line) for line in self.ctl('consume', 'original', '-o', 'json').stdout.splitlines()
        ]
        changed = {**ORDER, 'id': 'new'}
        edits = [
            {
                **line,
                'value': changed,
                'key': changed,
                'keySchema': line['valueSchema'],
            }
            for line in lines
        ]

        self.ctl(
            'produce',
            'edited',
            '--json',
            stdin='\n'.join(json.dumps(line, sort_keys=True) for line in lines + edits),
        )

        written = [
            json.loads(line) for line in self.ctl('consume', 'edited', '-o', 'json').stdout.splitlines()
        ]
        self.assertEqual([line for line in written if 'valueBase64' in line], [])
        self.assertEqual(
            [line['valueSchema'] for line in written], [line['valueSchema'] for line in lines] * 2
        )
        self.assertEqual([(line['key'], line['value']) for line in written[3:]], [(changed, changed)] * 3)

    def test_an_edited_export_changes_nothing_else(self):
        schema = pathlib.Path(self.enterContext(Folder())) / 'nested.proto'
        schema.write_text(
            'syntax = "proto3"; message A { map<int32, A> m = 1; message In { string s = 1; int32 n = 2; } }'
        )
        self.ctl('schema', 'register', 'nested-value', schema)
        self.create('nested')
        self.ctl('produce', 'nested', '--value-subject', 'nested-value', stdin='{}')
        prefix = self.ctl('consume', 'nested', '--raw', '--format', '%s').stdout[:5]

        # Serializers differ in whether they count the map's entry type as a nested message.
        records = [prefix + path + b'\x0a\x03old' for path in (b'\4\0\0', b'\4\0\2')]
        self.create('before', [*records, records[0] + b'\x10\x80\x80\x80\x80\x10'])
        self.create('after')
        *lines, too_wide = (
            self.ctl('consume', 'before', '-o', 'json').stdout.replace(b'"old"', b'"new"').splitlines(True)
        )

        self.ctl('produce', 'after', '--json', stdin=b''.join(lines))
        self.assertEqual(
            self.ctl('consume', 'after', '--raw', '--format', '%s').stdout,
            b''.join(records).replace(b'old', b'new'),
        )
        self.assertIn(
            b'too large for its field', self.ctl('produce', 'after', '--json', stdin=too_wide, code=1).stderr
        )

    def test_an_edit_that_cannot_be_encoded_leaves_the_topic_unchanged(self):
        self.create('exported', self.records[:1])
        self.create('unchanged')
        line = self.ctl('consume', 'exported', '-o', 'json').stdout
        wrong = line.replace(b'-250', b'true', 1)
        folder = pathlib.Path(self.enterContext(Folder()))
        (folder / 'records.jsonl').write_bytes(line * 5000 + wrong)
        (folder / 'seeded.yaml').write_text('topics:\n  - name: unchanged\n    seed: records.jsonl\n')

        self.assertIn(
            b'$.total.cents', self.ctl('produce', 'unchanged', '--json', stdin=line + wrong, code=1).stderr
        )
        with open(folder / 'records.jsonl') as file:
            done = subprocess.run(
                [CTL, 'produce', 'unchanged', '--json', '-d', self.data_dir],
                stdin=file,
                capture_output=True,
                check=False,
            )
        self.assertIn(b'line 5001', done.stderr)
        self.assertIn(
            b'line 5001: the value does not match its schema',
            self.ctl('apply', '-f', folder / 'seeded.yaml', '--yes', code=None).stderr,
        )
        self.assertEqual(self.ctl('consume', 'unchanged').stdout, b'')

    def test_a_bad_line_late_in_a_long_pipe_writes_nothing(self):
        self.create('piped')
        line = json.dumps({'value': 'x' * 100_000}) + '\n'

        refusal = self.ctl('produce', 'piped', '--json', stdin=line * 700 + '{\n', code=1).stderr
        self.assertRegex(refusal, 'line 701.*Nothing was written')
        self.assertEqual(self.ctl('consume', 'piped').stdout, b'')

    def test_a_live_stream_is_sent_and_its_error_says_where_to_resume(self):
        self.create('live')
        command = [CTL, 'produce', 'live', '--json', '-d', self.data_dir]
        with subprocess.Popen(command, stdin=subprocess.PIPE, stderr=subprocess.PIPE, bufsize=0) as producer:
            producer.stdin.write(b'{"value": "first"}\n')
            until(lambda: self.ctl('consume', 'live').stdout, 'the first record')
            self.assertIn(b'1 record was written. Resume from line 2.', producer.communicate(b'{\n')[1])

    def test_an_unknown_id_is_explained(self):
        record = b'\0\0\0\x03\xe7\x06abc'
        self.create('unknown', [record])
        self.assertEqual(self.ctl('consume', 'unknown').stdout, record + b'\n')
        self.assertIn(b'Schema 999', self.ctl('consume', 'unknown', '--where', '$.id', code=1).stderr)

    def test_an_invalid_value_names_its_field(self):
        self.create('invalid')
        wrong = json.dumps({**ORDER, 'total': {'currency': 'VND', 'cents': True}}).encode()
        for kind in TYPES:
            self.assertIn(
                b'$.total.cents',
                self.ctl('produce', 'invalid', *order_options(kind), stdin=wrong, code=1).stderr,
            )
        self.assertEqual(self.ctl('consume', 'invalid').stdout, b'')

    def test_python_reads_samples(self):
        for kind in TYPES:
            self.create(kind)
            self.ctl('produce', kind, *order_options(kind), '--sample', '1')
            self.assertIsInstance(
                self.python.read(kind, kind, self.ctl('consume', kind, '--raw', '--format', '%s').stdout),
                dict,
            )

    def test_a_load_generator_writes_records_of_the_subject(self):
        self.create('load')
        self.ctl(
            'workload', 'run', 'load', '--value-subject', 'AVRO-value', '--duration', '2s', '--consumers', '0'
        )
        record = self.ctl('consume', 'load', '--raw', '--tail', '1', '--format', '%s').stdout
        self.assertEqual(self.python.read('AVRO', 'AVRO', record).keys(), ORDER.keys())


if __name__ == '__main__':
    unittest.main(warnings='ignore')
