// node main.js URL: checks a SQL server with ksqldb-client. sql_clients_slow_test.py creates the stream NUMBERS.
const assert = require('node:assert/strict');
const KsqldbClient = require('ksqldb-client');

async function succeeds(request) {
  const { status, error, data } = await request;
  assert.deepEqual({ status, error }, { status: 200, error: undefined });
  return data;
}

async function checkStatements(client) {
  await succeeds(client.executeStatement(
    "CREATE STREAM js (id STRING KEY, tags ARRAY<STRING>) WITH (KAFKA_TOPIC = 'js', PARTITIONS = 1, VALUE_FORMAT = 'JSON');"));
  // insertInto sends a wrong Content-Length for text that is not ASCII.
  await succeeds(client.insertInto('js', { id: 'k', tags: ['a'] }));
  assert.deepEqual((await succeeds(client.query('SELECT * FROM js;'))).rows, [{ ID: 'k', TAGS: ['a'] }]);
  assert.equal((await client.insertInto('js', { tags: 1 })).error.status, 'error');
  assert.equal((await client.query('SELECT * FROM missing;')).error.error_code, 40001);
  assert.ok((await client.listStreams()).some(stream => stream.name === 'JS'));
  assert.ok((await client.listTopics()).some(topic => topic.name === 'js'));
  assert.deepEqual((await client.listTables()).map(table => table.name), ['TOTALS']);
  assert.ok((await client.listQueries()).some(query => query.id.startsWith('CTAS_TOTALS')));
  assert.equal((await client.describeSource('js')).topic, 'js');
}

// The client parses each HTTP/2 DATA frame as one row, so a burst larger than the flow-control window is the hard case.
async function checkPushQuery(client) {
  const expected = (await succeeds(client.query('SELECT * FROM numbers;'))).rows;
  const received = [];
  let closing;
  await succeeds(client.streamQuery('SELECT * FROM numbers EMIT CHANGES;', ({ metadata, rows = [] }) => {
    if (received.length === 1) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3000); // Rows queue up meanwhile.
    if (received.push(...rows) === expected.length) closing = client.terminatePushQuery(metadata.queryId);
  }, { properties: { 'auto.offset.reset': 'earliest' } }));
  await succeeds(closing);
  assert.deepEqual(received, expected);
}

async function main() {
  const url = new URL(process.argv[2]);
  const client = new KsqldbClient({ host: `http://${url.hostname}`, port: url.port });
  await client.connect();
  await checkStatements(client);
  await checkPushQuery(client);
  await client.disconnect();
  console.log('ok');
}

main();
