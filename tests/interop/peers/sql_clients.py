"""sql_clients.py CLIENT URL: checks a SQL server with one client from PyPI. sql_clients_slow_test.py creates
NUMBERS and TOTALS.
"""

import asyncio
import json
import sys
import unittest

EARLIEST = {'auto.offset.reset': 'earliest'}
TIMEOUT_SECONDS = 200
check = unittest.TestCase()


def create(name, columns='id STRING KEY, n INT'):
    return (
        f"CREATE STREAM {name} ({columns}) WITH (KAFKA_TOPIC = '{name}', PARTITIONS = 1, VALUE_FORMAT = "
        "'JSON');"
    )


def ksqldb(url):
    from ksqldb import KSQLdbClient

    client = KSQLdbClient(url)
    check.assertEqual(client.ksql(create('py'))[0]['commandStatus']['status'], 'SUCCESS')
    check.assertIn('ksql.service.id', [entry['name'] for entry in client.get_properties()])
    header, row = client.query_sync("SELECT * FROM totals WHERE id = 'k1';", timeout=TIMEOUT_SECONDS)
    check.assertEqual(
        (header['columnNames'], header['columnTypes'], row), (['ID', 'N'], ['STRING', 'BIGINT'], ['k1', 1000])
    )

    async def push():
        lines = client.query_async('SELECT * FROM py EMIT CHANGES;', timeout=TIMEOUT_SECONDS)
        query = (await anext(lines))['queryId']
        acknowledgements = client.inserts_stream('py', [{'id': 'đ', 'n': 1}, {'ID': 'b'}])
        check.assertCountEqual(acknowledgements, [{'status': 'ok', 'seq': 0}, {'status': 'ok', 'seq': 1}])
        check.assertEqual([await anext(lines), await anext(lines)], [['đ', 1], ['b', None]])
        check.assertTrue(client.close_query(query))
        check.assertEqual([line async for line in lines], [])

    asyncio.run(push())


def ksql_python_ng(url):
    from ksql import KSQLAPI, utils

    client = KSQLAPI(url, timeout=TIMEOUT_SECONDS)
    client.ksql(create('ng'))
    check.assertEqual(client.inserts_stream('ng', [{'id': 'a', 'n': 1}]), [{'status': 'ok', 'seq': 0}])
    check.assertEqual(json.loads(''.join(client.query('SELECT * FROM ng')))[1]['row']['columns'], ['a', 1])
    rows = client.query(
        'SELECT n FROM numbers EMIT CHANGES LIMIT 5000',
        stream_properties=EARLIEST,
        use_http2=True,
        parse=True,
    )
    check.assertTrue([row['N'] for row in rows] == list(range(5000)))
    utils.drop_stream(client, 'ng')
    check.assertIsNone(utils.get_stream_info(client, 'ng'))


def ksqldb_client(url):
    from ksqldb_client import KSqlDBClient
    from ksqldb_client.exceptions import APIError

    client = KSqlDBClient(url, timeout_in_seconds=TIMEOUT_SECONDS)
    check.assertEqual(client.info().ksql_server_info.server_status, 'RUNNING')

    (created,) = client.ksql(
        'CREATE STREAM ${name} AS SELECT * FROM numbers;', session_variables={'name': 'typed'}
    )
    check.assertEqual(client.status(created.command_id).status, 'SUCCESS')
    (listed,) = client.ksql('SHOW STREAMS;', command_sequence_number=created.command_sequence_number)
    check.assertIn('TYPED', [stream.name for stream in listed.streams])

    header, row, *_ = client.query("SELECT * FROM totals WHERE id = 'k1';")
    check.assertIn('`N` BIGINT', header.header.schema_)
    check.assertEqual(row.row.columns, ('k1', 1000))

    check.assertRaises(APIError, client.ksql, 'DESCRIBE missing;')


def jetblack_ksql_dbapi(url):
    """Its DB-API cannot be used, because the wheel lacks a data file."""
    from jetblack_ksql_dbapi import AsyncKsqlDbClient

    async def run():
        client = AsyncKsqlDbClient(url)
        check.assertTrue((await client.healthcheck(timeout=TIMEOUT_SECONDS))['isHealthy'])
        await client.ksql(create('jet', 'price DECIMAL(5, 2), created TIMESTAMP'), timeout=TIMEOUT_SECONDS)
        await client.ksql("INSERT INTO jet VALUES (1.5, '2026-05-04T12:30:01');", timeout=TIMEOUT_SECONDS)
        check.assertEqual(
            [row async for row in client.query_stream('SELECT * FROM jet;', timeout=TIMEOUT_SECONDS)],
            [{'PRICE': 1.5, 'CREATED': '2026-05-04T12:30:01.000'}],
        )

    asyncio.run(run())


if __name__ == '__main__':
    globals()[sys.argv[1]](sys.argv[2])
    print('ok')
