"""Compares `topic fields`, `topic summarize` and `topic compare` with SQLite, on seeded orders in JSON, Avro
and Protobuf. The orders span the end of daylight saving time in Berlin.
"""

import collections
import csv
import datetime
import decimal
import io
import json
import os
import sqlite3
import unittest
import zoneinfo

from harness import orders, transactions
from harness.server import run_cli, serve

ZONE = zoneinfo.ZoneInfo('Europe/Berlin')
FIRST_MS, LAST_MS = 1_761_343_200_000, 1_761_606_000_000  # From 25 to 28 October 2025.
COUNT = 4000
ORDERS = list(orders.generate(COUNT, FIRST_MS, LAST_MS, seed=92, first_id=2**53))
ORDERS += ORDERS[100:106]


def step_start(timestamp, step):
    time = datetime.datetime.fromtimestamp(timestamp // 1000, ZONE).replace(minute=0, second=0)
    return (time.replace(hour=0, fold=0) if step == 'day' else time).isoformat()


def database(records):
    """The table t(time, key, doc)."""
    db = sqlite3.connect(':memory:')
    db.create_function('step_start', 2, step_start)
    db.execute('CREATE TABLE t(time, key, doc)')
    db.executemany(
        'INSERT INTO t VALUES (?, ?, ?)', [(time, key, json.dumps(it)) for time, key, it in records]
    )
    return db


class TopicContents(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        serve(cls, '--preset', 'single', '--schema-registry')
        for kind in orders.FORMATS:
            orders.write(cls.server, kind, ORDERS, kind)
        cls.db = database(ORDERS)

    def topic(self, *words, code=0, cluster=None):
        cluster = cluster or ('--data-dir', self.data_dir)
        return run_cli('topic', *words, *cluster, code=code, env={**os.environ, 'TZ': ZONE.key})

    def json(self, *words, **options):
        return json.loads(self.topic(*words, '-o', 'json', **options).stdout, parse_float=decimal.Decimal)

    def assert_fields(self, topic, db, has_nulls=True):
        leaves = collections.defaultdict(list)
        query = (
            "SELECT t.rowid, fullkey, type, atom FROM t, json_tree(doc) WHERE type NOT IN ('object', 'array')"
        )
        for row, path, kind, value in db.execute(query):
            general = ''.join(c for c in path if c != '"' and not c.isdigit()).replace('[]', '[*]')
            if has_nulls or kind != 'null':
                leaves[general].append((row, kind, decimal.Decimal(str(value)) if kind == 'real' else value))

        fields = {it['field']: it for it in self.json('fields', topic)['fields']}
        self.assertEqual(set(fields), {*leaves, 'key', 'partition', 'size'})
        for path, found in leaves.items():
            field, values = fields[path], [value for _, _, value in found if value is not None]
            names = {'text': 'string', 'integer': 'number', 'real': 'number', 'null': 'null'}
            counts = collections.Counter(values)

            self.assertEqual(field['records'], len({row for row, _, _ in found}), path)
            self.assertEqual(field['types'], collections.Counter(names[kind] for _, kind, _ in found), path)
            self.assertEqual((field['distinct'], field['distinct_exact']), (len(counts), True), path)
            self.assertEqual(
                [it['count'] for it in field['top']], sorted(counts.values(), reverse=True)[:20], path
            )
            self.assertEqual(
                [counts[it['value']] for it in field['top']], [it['count'] for it in field['top']], path
            )

            if numbers := sorted(it for it in values if not isinstance(it, str)):
                self.assertEqual(
                    (field['numbers']['min'], field['numbers']['max']), (numbers[0], numbers[-1]), path
                )
                for percent in (50, 90, 99) if field['numbers']['percentiles_exact'] else ():
                    self.assertEqual(
                        field['numbers'][f'p{percent}'], numbers[-(-len(numbers) * percent // 100) - 1]
                    )
        return fields

    def test_fields_agree_with_sqlite(self):
        for kind in orders.FORMATS:
            with self.subTest(kind):
                fields = self.assert_fields(kind, self.db, has_nulls=kind != 'protobuf')
                marks = {
                    path: [(it['kind'], it['count']) for it in field['marks']]
                    for path, field in fields.items()
                }
                self.assertEqual(
                    {path: it for path, it in marks.items() if it}, {'$.order_id': [('repeats', 6)]}
                )

    def test_a_field_that_changes_its_type_is_marked_from_its_first_record(self):
        mixed = [
            (time, key, {**order, 'total': f'EUR {order["total"]}'} if number >= 2500 else order)
            for number, (time, key, order) in enumerate(ORDERS[:COUNT])
        ]
        orders.write(self.server, 'mixed', mixed)
        (mark,) = self.assert_fields('mixed', database(mixed))['$.total']['marks']

        first = datetime.datetime.fromisoformat(mark['time'])
        self.assertEqual((mark['kind'], round(first.timestamp() * 1000)), ('mixed_types', mixed[2500][0]))
        self.assertEqual(
            len(self.server.ctl('consume', 'mixed', '--where', mark['filter']).splitlines()), 1500
        )
        self.assertIn('leaves out 1500 values', self.topic('summarize', 'mixed', '--sum', '$.total').stderr)

    def test_summaries_agree_with_sqlite(self):
        cents = "CAST(round((doc ->> 'total') * 100) AS INTEGER)"
        for step in 'hour', 'day':
            expected = self.db.execute(
                f"""SELECT doc ->> '$.customer.country', step_start(time, '{step}'), count(*), count(DISTINCT key),
                    sum({cents}), min(doc ->> 'order_id'), avg({cents}), max({cents})
                    FROM t WHERE doc ->> 'status' != 'shipped' GROUP BY 1, 2"""
            ).fetchall()
            options = (
                '--distinct',
                'key',
                '--sum',
                '$.total',
                '--min',
                '$.order_id',
                '--mean',
                '$.total',
                '--max',
                '$.total',
            )

            for kind in orders.FORMATS:
                with self.subTest(step=step, kind=kind):
                    rows = self.json(
                        'summarize',
                        kind,
                        '--where',
                        '$.status != "shipped"',
                        '--by',
                        f'$.customer.country,{step}',
                        *options,
                    )['rows']
                    found = sorted(tuple(row.values()) for row in rows)
                    self.assertEqual(len(found), len(expected))
                    for (*keys, total, least, mean, most), wanted in zip(found, sorted(expected)):
                        self.assertEqual((*keys, total * 100, least, most * 100), wanted[:6] + wanted[7:])
                        self.assertAlmostEqual(float(mean) * 100, wanted[6], places=3)

    def test_a_summary_of_an_array_agrees_with_sqlite(self):
        expected = self.db.execute(
            """SELECT coalesce(value ->> 'sku', ''), coalesce(doc ->> 'reason', ''), count(DISTINCT t.rowid),
               coalesce(sum(value ->> 'n'), '') FROM t LEFT JOIN json_each(doc, '$.items') GROUP BY 1, 2"""
        ).fetchall()
        for kind in orders.FORMATS:
            printed = self.topic(
                'summarize', kind, '--by', '$.items[*].sku,$.reason', '--sum', '$.items[*].n', '-o', 'csv'
            )
            heading, *rows = csv.reader(io.StringIO(printed.stdout))
            self.assertEqual(heading, ['$.items[*].sku', '$.reason', 'count', 'sum($.items[*].n)'])
            self.assertEqual(sorted(rows), sorted(list(map(str, row)) for row in expected))

    def test_comparisons_agree_with_sqlite(self):
        paid = [order['order_id'] for _, _, order in ORDERS[:COUNT] if order['status'] != 'failed']
        payments = [(FIRST_MS, None, {'order': str(it)}) for it in (*paid, paid[-1], 17)]
        orders.write(self.server, 'payments', payments)
        self.db.execute('CREATE TABLE p(id)')
        self.db.executemany('INSERT INTO p VALUES (?)', [(int(it['order']),) for _, _, it in payments])

        counts = self.db.execute(
            """SELECT id, sum(here), sum(1 - here) FROM
               (SELECT doc ->> 'order_id' AS id, 1 AS here FROM t UNION ALL SELECT id, 0 FROM p) GROUP BY 1"""
        ).fetchall()
        expected = {
            'only_here': [it for it in counts if it[2] == 0],
            'only_there': [it for it in counts if it[1] == 0],
            'repeated': [it for it in counts if max(it[1:]) > 1],
        }

        for kind in orders.FORMATS:
            words = ('compare', kind, 'payments', '--by', '$.order_id', '--other-by', '$.order')
            found = self.json(
                *words,
                '--other-cluster',
                self.data_dir,
                cluster=('-b', self.server.bootstrap) if kind == 'json' else None,
            )
            for difference, rows in expected.items():
                self.assertEqual(
                    [(int(it['value']), it['here'], it['there']) for it in found[difference]], rows
                )

        refused = self.topic('compare', 'json', 'payments', '--by', '$.order_id', code=1)
        self.assertEqual(refused.stdout, '')
        self.assertIn('No matching record has $.order_id', refused.stderr)

    def test_aborted_records_are_not_counted_and_undecodable_ones_are_named(self):
        self.server.ctl('topic', 'create', 'ledger:1')
        producer = transactions.producer(self.server, 'ledger')
        for value, end in (
            (b'{"n":1}', 'commit'),
            (b'{"n":2}', 'abort'),
            (b'{"n":', 'commit'),
            (b'{"n":8}', None),
        ):
            producer.begin_transaction()
            producer.produce('ledger', value)
            self.assertEqual(producer.flush(transactions.TIMEOUT), 0)
            if end:
                getattr(producer, f'{end}_transaction')()

        done = self.topic('summarize', 'ledger', '--sum', '$.n', '-o', 'csv', code=1)
        self.assertEqual(done.stdout.split(), ['count,sum($.n)', '1,1'])
        self.assertIn('1 record could not be decoded', done.stderr)
        self.assertIn('A transaction is open', done.stderr)

    def test_an_external_cluster_is_sampled_until_all_is_asked_for(self):
        self.server.ctl('topic', 'create', 'large:2')
        for partition, count in (0, 120_000), (1, 30_000):
            self.server.ctl(
                'produce', 'large', '--partition', partition, stdin=''.join(f'{n}\n' for n in range(count))
            )
        external = ('-b', self.server.bootstrap)

        sample = self.json('summarize', 'large', '--by', 'partition', '--max', '$', cluster=external)
        self.assertEqual((sample['sample'], sample['unread']), (True, 50_000))
        self.assertEqual(
            [tuple(it.values()) for it in sample['rows']], [(0, 80_000, 119_999), (1, 20_000, 29_999)]
        )
        self.assertIn(
            'a sample, from about 150000 records', self.topic('fields', 'large', cluster=external).stderr
        )
        self.assertIn(
            '--all', self.topic('compare', 'large', 'large', '--by', '$', code=1, cluster=external).stderr
        )

        whole = self.json('summarize', 'large', '--all', cluster=external)
        self.assertEqual((whole['sample'], whole['rows']), (False, [{'count': 150_000}]))


if __name__ == '__main__':
    unittest.main()
