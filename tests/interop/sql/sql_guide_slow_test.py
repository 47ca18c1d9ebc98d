"""Runs the `sql` blocks of the user guide with a real server."""

import json
import unittest

from harness import guide
from harness.streaming_sql import EARLIEST, SqlCluster, eventually

ORDERS = """
    CREATE STREAM seed (id INT, region STRING, price DOUBLE, items ARRAY<STRING>, quantities ARRAY<INT>)
      WITH (KAFKA_TOPIC = 'orders', PARTITIONS = 1, VALUE_FORMAT = 'AVRO');
    INSERT INTO seed VALUES (1, 'north', 2.5, ARRAY['tea'], ARRAY[2, -1, 3]);"""


def sql_blocks(page):
    return [block.code for block in guide.blocks_of(guide.FOLDER / page) if block.kind == 'sql']


class SqlGuide(unittest.TestCase):
    def test_only_the_tested_pages_have_statements(self):
        self.assertCountEqual(
            [page.name for page in guide.PAGES if sql_blocks(page)],
            ['sql.md', 'sql-functions.md', 'sql-reference.md'],
        )

    def test_the_tutorial_finds_the_boilers_readings(self):
        *setup, push, pull = sql_blocks('sql.md')
        with SqlCluster('--preset', 'single') as cluster:

            def run(statements):
                return [
                    json.loads(line)
                    for line in cluster.ctl('sql', '-o', 'json', '-e', statements).splitlines()
                ]

            cluster.execute(''.join(setup))
            self.assertEqual([row['TEMPERATURE'] for row in run(push)], [80, 90])
            eventually(lambda: sum(row['N'] for row in run(pull)), 2)

    def test_the_examples_of_the_reference_give_rows_without_nulls(self):
        with SqlCluster('--preset', 'single', '--schema-registry') as cluster:
            cluster.execute(ORDERS + ''.join(sql_blocks('sql-reference.md')), EARLIEST)
            for query in 'SELECT * FROM orders_protobuf EMIT CHANGES;', *sql_blocks('sql-functions.md'):
                with self.subTest(query), cluster.query(query, EARLIEST) as result:
                    self.assertNotIn(None, next(result))


if __name__ == '__main__':
    unittest.main()
