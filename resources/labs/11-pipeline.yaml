version: 1
name: pipeline
preset: ha
topics:
  - {name: orders, partitions: 1, replication_factor: 3}
  - {name: orders-dlq, partitions: 1, replication_factor: 3}
schemas:
  - subject: invoices-value
    compatibility: BACKWARD
    schema: '{"type": "record", "name": "Invoice", "fields": [{"name": "total", "type": "int"}]}'

lab:
  title: Build a pipeline
  summary: Move orders from PostgreSQL through Debezium, SQL, Firehose and Lambda, and change a schema safely.
  minutes: 15
  aws: true
  components: [connect, sql, aws-emulator]
  plugins: [debezium-postgres]
  postgresql: true
  files:
    with-currency.avsc: |
      {"type": "record", "name": "Invoice", "fields": [
        {"name": "total", "type": "int"},
        {"name": "currency", "type": "string"}]}
    handler.sh: |
      # A Lambda function. Its event is a batch of records whose values are in base64.
      case $(cat) in *"\"value\":\"$(printf broken | base64)\""*) echo "Cannot parse an order." >&2; exit 1 ;; esac
    database.sh: |
      # Runs PostgreSQL on an address of this cluster. It refuses to run as root, so root gets a user namespace.
      if [ "$(id -u)" = 0 ]; then exec unshare --map-user=1000 --map-group=1000 sh -e "$0"; fi
      initdb --no-sync --no-locale --encoding=UTF8 --auth=scram-sha-256 --username=shop --pwfile=password database
      exec postgres -D database -h "${KAFKA_BOOTSTRAP_SERVERS%%:*}" -p 15432 -k '' -F \
        --wal_level=logical --shared_buffers=16MB --dynamic_shared_memory_type=mmap
    psql.sh: |
      # Usage: sh psql.sh [-c STATEMENT]
      PGPASSWORD=$(cat password) exec psql -XAtq -v ON_ERROR_STOP=1 \
        "hostaddr=${KAFKA_BOOTSTRAP_SERVERS%%:*} port=15432 user=shop dbname=postgres sslmode=disable" "$@"
    orders.sql: |
      CREATE TABLE orders (id int PRIMARY KEY, customer text, total int, placed timestamp(3));
      INSERT INTO orders VALUES (1, 'an', 10, '2026-05-04 10:00:05'), (2, 'an', 20, '2026-05-04 10:01:10');
    late-order.sql: |
      INSERT INTO orders VALUES (3, 'an', 5, '2026-05-04 10:00:50') ON CONFLICT DO NOTHING;
    source.properties: |
      name=shop
      connector.class=io.debezium.connector.postgresql.PostgresConnector
      plugin.name=pgoutput
      topic.prefix=shop
      table.include.list=public.orders
      transforms=unwrap,route
      transforms.unwrap.type=io.debezium.transforms.ExtractNewRecordState
      transforms.route.type=org.apache.kafka.connect.transforms.RegexRouter
      transforms.route.regex=shop.public.orders
      transforms.route.replacement=orders
      value.converter=org.apache.kafka.connect.json.JsonConverter
      value.converter.schemas.enable=false
      database.dbname=postgres
      database.user=shop
      database.port=15432
    sales.sql: |
      CREATE TABLE sales AS
      SELECT customer, SUM(total) AS revenue FROM orders
      WINDOW TUMBLING (SIZE 1 MINUTE, GRACE PERIOD 5 MINUTES)
      GROUP BY customer;
    read-lake.sh: |
      # Prints each object in the bucket "lake".
      ripariumctl aws call s3 'GET /lake' | grep -o '<Key>[^<]*' | while read -r key; do
        ripariumctl aws call s3 "GET /lake/${key#<Key>}"
        echo
      done
  questions:
    - question: Every insert, update and delete in a MySQL table must reach a topic. What do you use?
      choices:
        - A JDBC source that polls a timestamp column
        - Debezium on MSK Connect
        - MSK Replicator
      answer: 2
      explanation: >-
        Debezium takes a snapshot and then follows the binlog, so it sees every change. Polling misses deletes, and all
        but the last update between two polls. MSK Replicator copies only between Kafka clusters.
    - question: A topic must be archived in S3 within minutes, with the least operational work. What do you use?
      choices:
        - An S3 sink on MSK Connect
        - A Lambda function
        - Tiered storage
        - Amazon Data Firehose
      answer: 4
      explanation: >-
        Firehose needs no code, plugin or workers. An S3 sink gives more control, but you supply the plugin and size it.
        Tiered storage is not in your bucket, and only Kafka clients can read it.
    - question: >-
        A Lambda function falls behind a topic with two partitions. It is not throttled. What lets more invocations run
        in parallel?
      choices:
        - More partitions
        - More reserved concurrency
        - More replicas
      answer: 1
      explanation: >-
        A mapping is a consumer group. To keep the order, it processes one batch of a partition at a time, so the
        partition count limits its concurrency.

steps:
  - title: Bring data in with Connect
    text: >-
      **Kafka Connect** moves data by configuration: a **source** connector writes to topics, and a **sink** reads them.
      MSK Connect runs its workers for you.


      The lab has started PostgreSQL with two orders. **Debezium** is a source that copies a table, and then follows the
      database's transaction log. That is **change data capture** (CDC).
    setup:
      - shell: |
          head -c 18 /dev/urandom | base64 > password
          echo "database.hostname=${KAFKA_BOOTSTRAP_SERVERS%%:*}" >> source.properties
          echo "database.password=$(cat password)" >> source.properties
      - background: exec sh -e database.sh
      - {shell: sh psql.sh -1 -f orders.sql, until: success}
    task: Copy this configuration, and create a Debezium connector from it. The lab then inserts another row.
    paste: source.properties
    hint: On **Pipelines → Connectors**, click **Create connector…** and **Paste a configuration**.
    page: connectors
    check:
      - {run: topic describe orders, until: '$[0].partition_details[0].end_offset >= 2', timeout: 2min}
      - {run: connector list, until: '$[*].name'}
    compare:
      - label: Health of the connectors
        wanted: running
        run: connector list
        show: $[*].health
      - label: Records in orders
        wanted: '2'
        run: topic describe orders
        show: $[0].partition_details[0].end_offset
    mistakes:
      - say: Without the transform `route`, Debezium names the topic after the table. Leave the lab and start it again.
        run: topic list
        until: $[*].name == "shop.public.orders"
    solution:
      - run: connector create --file source.properties
        timeout: 2min
    measure:
      - label: A row from the snapshot
        run: consume orders -n 1
      - label: The new row, from the transaction log
        shell: sh psql.sh -f late-order.sql; ripariumctl consume orders
        until: $.id == 3
        show: $

  - title: Add up each minute with SQL
    text: >-
      In ksqlDB's SQL, a **stream** is a sequence of events, and a **table** has the latest value of each key. A
      **tumbling window** cuts time into equal pieces.


      The lab declares the stream `orders`, with the field `placed` as its time. Three orders arrived in this sequence:
      10 dollars at 10:00:05, 20 at 10:01:10, and 5 at 10:00:50.
    setup:
      - shell: sh psql.sh -f late-order.sql
      - {run: topic describe orders, until: '$[0].partition_details[0].end_offset >= 3'}
      - run: >-
          sql -e "CREATE STREAM IF NOT EXISTS orders (customer VARCHAR, total INT, placed TIMESTAMP) WITH (KAFKA_TOPIC =
          'orders', VALUE_FORMAT = 'JSON', TIMESTAMP = 'placed')"
        timeout: 2min
    predict:
      question: The window accepts late records for five minutes. What is the sum of the minute 10:00?
      choices:
        - '10'
        - '15'
        - '35'
      answer: 2
      explanation: >-
        Windows follow the time of the event, not of its arrival. The third order came within the **grace period**, so
        it updated the earlier window. After that, it would be dropped.
    task: On **SQL**, keep **From the beginning** and **Run** this statement.
    paste: sales.sql
    hint: The first result takes a few seconds. If the query started at the end, run `DROP TABLE sales;` and try again.
    page: sql
    check:
      - {run: topic list, until: '$[*].name == "SALES"'}
      - {shell: ripariumctl consume SALES, until: $.REVENUE >= 15, timeout: 2min}
    compare:
      - label: Topics
        wanted: SALES
        run: topic list
        show: $[*].name
      - label: Newest records
        wanted: a revenue for each minute
        run: consume SALES --tail 3 --format '%s '
    solution:
      - run: >-
          sql --from-beginning -e "CREATE TABLE sales AS SELECT customer, SUM(total) AS revenue FROM orders WINDOW
          TUMBLING (SIZE 1 MINUTE, GRACE PERIOD 5 MINUTES) GROUP BY customer"
        timeout: 2min
    measure:
      - label: Revenue of the minute 10:00
        unit: USD
        run: sql -e "SELECT * FROM sales"
        until: $.WINDOWSTART == 1777888800000 && $.REVENUE > 10
        show: $.REVENUE

  - title: Change a schema safely
    text: >-
      Nothing stops a producer from renaming a JSON field and breaking that query. A **schema registry**, such as AWS
      Glue's or Confluent's, checks each change first.


      The shop's invoices already have an Avro schema, with **BACKWARD** compatibility: a new schema must be able to
      read the previous one's records.
    setup:
      - shell: ripariumctl schema check invoices-value with-currency.avsc > refusal.txt 2>&1 || true
    predict:
      question: Which change does the registry refuse?
      choices:
        - Adding a field without a default
        - Removing a field
        - Widening an int to a long
      answer: 1
      explanation: >-
        Old records lack the new field, so a reader needs a default for it. With BACKWARD, upgrade the consumers before
        the producers.
    task: >-
      Copy this schema. Click **New version…** of `invoices-value`, paste the schema, and correct it until you can
      **Register** it.
    paste: with-currency.avsc
    hint: 'Give the field `currency` a default: `"default": "USD"`.'
    page: schemas
    check:
      - {shell: ripariumctl schema describe invoices-value, in: '$.fields[*]', until: $.name == "currency"}
      - shell: ripariumctl schema describe invoices-value | grep '"default"'
    compare:
      - label: Fields of the schema
        wanted: total, currency
        shell: ripariumctl schema describe invoices-value
        show: $.fields[*].name
    mistakes:
      - say: Without a default for `currency`, this version cannot read the old invoices. Register one that has it.
        shell: ripariumctl schema describe invoices-value | tr -d '\n' | grep '"currency"' | grep -v '"default"'
    solution:
      - shell: |
          echo '{"type": "record", "name": "Invoice", "fields": [{"name": "total", "type": "int"},
            {"name": "currency", "type": "string", "default": "USD"}]}' > with-currency.avsc
          ripariumctl schema register invoices-value with-currency.avsc
    measure:
      - label: The registry's answer without a default
        shell: cat refusal.txt

  - title: Archive to S3 with Firehose
    text: >-
      **Amazon Data Firehose** collects a topic's records, and writes an S3 object when its buffer is full or its
      interval ends. On AWS, the defaults are 5 MB and five minutes.
    setup:
      - {shell: ripariumctl aws call s3 'PUT /lake', until: success, timeout: 2min}
    task: Deliver `orders` to the bucket `lake`, from the earliest record and with a buffer interval of 2 seconds.
    hint: >-
      On **Lambda and Firehose**, click **Create stream…**. Set **Starting position**, **Bucket** and **Buffer
      interval**. The object then appears on **S3**.
    page: pipelines
    check:
      - shell: ripariumctl aws firehose list -o json
        in: $[*]
        until: $.topics[0] == "orders" && $.target ~ "s3://lake/" && $.deliveredRecords >= 3
    compare:
      - label: Destination in S3
        wanted: s3://lake/
        shell: ripariumctl aws firehose list -o json
        show: $[*].target
      - label: Records delivered
        wanted: '3'
        shell: ripariumctl aws firehose list -o json
        show: $[*].deliveredRecords
      - label: Records that wait for the buffer interval
        wanted: '0'
        shell: ripariumctl aws firehose list -o json
        show: $[*].lag
    mistakes:
      - say: It reads another topic. Delete it, and create one whose **Topic** is `orders`.
        shell: ripariumctl aws firehose list -o json
        until: $[0] && !($[*].topics[0] == "orders")
      - say: >-
          It starts at the end of the topic, and waits for new records. Delete it, and create one that starts at the
          earliest record.
        shell: ripariumctl aws firehose list -o json
        in: $[*]
        until: $.lag == 0 && $.deliveredRecords == 0
    solution:
      - shell: >-
          ripariumctl aws firehose create archive --cluster pipeline --topic orders --bucket lake --from-beginning --newline
          --buffer-interval 2s
    measure:
      - label: The first line of the object in S3
        shell: sh read-lake.sh > lake.txt; grep -a -m 1 '"id"' lake.txt || head -n 1 lake.txt

  - title: Give Lambda a bad record
    text: >-
      An **event source mapping** polls a topic, invokes a Lambda function with each batch, and commits when the
      function succeeds.


      The topic now has five records. The fourth is broken, and makes the function `mailer` fail.
    setup:
      - shell: ripariumctl aws function create mailer --command 'sh handler.sh'
      - run: produce orders
        input: |
          broken
          {"customer": "binh", "total": 40, "placed": "2026-05-04T10:02:00"}
    predict:
      question: Each batch has one record. What happens to the good fifth record?
      choices:
        - It is processed at once
        - It is discarded
        - It waits behind the broken one
      answer: 3
      explanation: >-
        By default, the mapping keeps retrying to preserve the order. One **poison record** blocks its partition, and
        Lambda's metric `OffsetLag` grows with each new record.
    task: Map `orders` to the function `mailer`, from the earliest record and with a batch size of 1.
    hint: >-
      Click **Create mapping…**, and choose `mailer` from the list **Function name**. Set **Starting position**, and
      **Batch size** on the next tab.
    page: pipelines
    check:
      - {shell: ripariumctl aws mapping list -o json, until: $.failedRecords > 0 && $.deliveredRecords >= 3, in: '$[*]'}
    compare:
      - label: Records delivered
        wanted: '3'
        shell: ripariumctl aws mapping list -o json
        show: $[*].deliveredRecords
    mistakes:
      - say: It reads another topic. Delete it, and create one whose **Topic** is `orders`.
        shell: ripariumctl aws mapping list -o json
        until: $[0] && !($[*].topics[0] == "orders")
      - say: >-
          It starts at the end of the topic, and waits for new records. Delete it, and create one that starts at the
          earliest record.
        shell: ripariumctl aws mapping list -o json
        in: $[*]
        until: $.lag == 0 && $.deliveredRecords == 0
      - say: One bad record fails its whole batch. Click **Edit…**, and set **Batch size** to 1.
        shell: ripariumctl aws mapping list -o json
        in: $[*]
        until: $.failedRecords > 1 && $.deliveredRecords < 3
    solution:
      - shell: >-
          ripariumctl aws mapping create mailer orders --cluster pipeline --group mailer --from-beginning --batch-size 1
    measure:
      - label: Records processed, of five
        unit: records
        shell: ripariumctl aws mapping list -o json
        in: $[*]
        until: $.failedRecords > 0
        show: $.deliveredRecords

  - title: Set the bad record aside
    text: >-
      With a retry limit and an **on-failure destination**, the mapping saves what fails and moves on. The destination
      can be SQS, SNS, S3 or a topic. Kafka Connect calls this a **dead letter queue**.
    task: Give the mapping 1 retry, and the on-failure destination `kafka://orders-dlq`.
    hint: >-
      Select the mapping, click **Edit…** and open **Error handling**. Afterwards, open `orders-dlq` to see what failed.
    page: pipelines
    check:
      - {run: topic describe orders-dlq, until: '$[0].partition_details[0].end_offset > 0'}
      - {shell: ripariumctl aws mapping list -o json, until: '$[*].lag == 0'}
    compare:
      - label: Records in orders-dlq
        wanted: '1'
        run: topic describe orders-dlq
        show: $[0].partition_details[0].end_offset
      - label: Lag of the mapping
        wanted: '0'
        shell: ripariumctl aws mapping list -o json
        show: $[*].lag
    mistakes:
      - say: Without a destination, the mapping has discarded the record. Set one, and produce `broken` to `orders`.
        shell: test -z "$(ripariumctl consume orders-dlq)"; ripariumctl aws mapping list -o json
        until: $[*].lag == 0
    solution:
      - shell: ripariumctl aws mapping delete mailer --yes
      - shell: >-
          ripariumctl aws mapping create mailer orders --cluster pipeline --group mailer --from-beginning --batch-size 1
          --max-retries 1 --on-failure kafka://orders-dlq
    measure:
      - label: Records in orders-dlq
        unit: record
        run: topic describe orders-dlq
        show: $[0].partition_details[0].end_offset
      - label: Lag of the mapping
        unit: records
        shell: ripariumctl aws mapping list -o json
        show: $[0].lag
