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
  title:
    en: Build a pipeline
    vi: Xây dựng một pipeline
  summary:
    en: Move orders through Kafka Connect, SQL, Firehose and Lambda, and change a schema safely.
    vi: Đưa đơn hàng qua Kafka Connect, SQL, Firehose và Lambda, rồi thay đổi schema một cách an toàn.
  minutes: 15
  aws: true
  components: [connect, sql, aws-emulator]
  files:
    orders.jsonl: |
      {"customer": "an", "total": 10, "placed": "2026-05-04T10:00:05"}
      {"customer": "an", "total": 20, "placed": "2026-05-04T10:01:10"}
      {"customer": "an", "total": 5, "placed": "2026-05-04T10:00:50"}
    with-currency.avsc: |
      {"type": "record", "name": "Invoice", "fields": [
        {"name": "total", "type": "int"},
        {"name": "currency", "type": "string"}]}
    handler.sh: |
      # A Lambda function. Its event is a batch of records whose values are in base64.
      case $(cat) in *"\"value\":\"$(printf broken | base64)\""*) echo "Cannot parse an order." >&2; exit 1 ;; esac
  questions:
    - question:
        en: Every insert, update and delete in a MySQL table must reach a topic. What do you use?
        vi: Mọi thao tác thêm, sửa và xóa trong một bảng MySQL đều phải vào topic. Bạn dùng gì?
      choices:
        - en: A JDBC source that polls a timestamp column
          vi: JDBC source truy vấn định kỳ theo cột thời gian
        - en: Debezium on MSK Connect
          vi: Debezium trên MSK Connect
        - en: MSK Replicator
          vi: MSK Replicator
      answer: 2
      explanation:
        en: >-
          Debezium takes a snapshot and then follows the binlog, so it sees every change. Polling misses deletes, and
          all but the last update between two polls. MSK Replicator copies only between Kafka clusters.
        vi: >-
          Debezium chụp một snapshot rồi đọc tiếp binlog, nên thấy mọi thay đổi. Truy vấn định kỳ bỏ sót thao tác xóa và
          chỉ thấy lần sửa cuối giữa hai lần truy vấn. MSK Replicator chỉ chép giữa các cluster Kafka.
    - question:
        en: A topic must be archived in S3 within minutes, with the least operational work. What do you use?
        vi: Một topic phải được lưu vào S3 trong vòng vài phút, với ít công vận hành nhất. Bạn dùng gì?
      choices:
        - en: An S3 sink on MSK Connect
          vi: S3 sink trên MSK Connect
        - en: A Lambda function
          vi: Một hàm Lambda
        - en: Tiered storage
          vi: Lưu trữ phân tầng
        - en: Amazon Data Firehose
          vi: Amazon Data Firehose
      answer: 4
      explanation:
        en: >-
          Firehose needs no code, plugin or workers. An S3 sink gives more control, but you supply the plugin and size
          it. Tiered storage is not in your bucket, and only Kafka clients can read it.
        vi: >-
          Firehose không cần mã, plugin hay worker. S3 sink linh hoạt hơn, nhưng bạn phải cung cấp plugin và chọn quy
          mô. Dữ liệu phân tầng không nằm trong bucket của bạn, và chỉ client Kafka đọc được.
    - question:
        en: >-
          A Lambda function falls behind a topic with two partitions. It is not throttled. What lets more invocations
          run in parallel?
        vi: >-
          Một hàm Lambda không theo kịp topic có hai partition, dù không bị giới hạn (throttle). Cách nào cho phép nhiều
          lần gọi chạy song song hơn?
      choices:
        - en: More partitions
          vi: Thêm partition
        - en: More reserved concurrency
          vi: Tăng reserved concurrency
        - en: More replicas
          vi: Thêm replica
      answer: 1
      explanation:
        en: >-
          A mapping is a consumer group. To keep the order, it processes one batch of a partition at a time, so the
          partition count limits its concurrency.
        vi: >-
          Mapping là một consumer group. Để giữ thứ tự, mỗi lúc nó chỉ xử lý một batch của mỗi partition, nên số
          partition giới hạn mức song song.

steps:
  - title:
      en: Bring data in with Connect
      vi: Đưa dữ liệu vào bằng Connect
    text:
      en: >-
        **Kafka Connect** moves data by configuration: a **source** connector writes to topics, and a **sink** reads
        them. MSK Connect runs its workers for you.


        A real shop would use **Debezium**, a source that follows a database's transaction log and emits each changed
        row. This lab follows a file instead. Both store their position, and resume from it.


        To get the lab's terminal from the window, click **Copy terminal setup** and paste it into any terminal.
      vi: >-
        **Kafka Connect** chuyển dữ liệu chỉ bằng cấu hình: **source** connector ghi vào topic, còn **sink** đọc từ
        topic. MSK Connect vận hành các worker cho bạn.


        Cửa hàng thật sẽ dùng **Debezium**, một source đọc log giao dịch của cơ sở dữ liệu và phát ra từng dòng thay
        đổi. Bài này đọc một tệp thay cho log đó. Cả hai đều lưu vị trí để đọc tiếp.


        Để có terminal của bài từ cửa sổ, bấm **Chép lệnh cho terminal** rồi dán vào một terminal bất kỳ.
    setup:
      - shell: |
          printf '%s\n' name=shop connector.class=FileStreamSource "file=$PWD/orders.jsonl" topic=orders \
            value.converter=org.apache.kafka.connect.storage.StringConverter > source.properties
    task:
      en: >-
        Read `source.properties` in the lab's terminal, and create its connector:


        `ripariumctl connector create --file source.properties`
      vi: >-
        Đọc `source.properties` trong terminal của bài rồi tạo connector:


        `ripariumctl connector create --file source.properties`
    hint:
      en: You can also click **Create connector…** and paste the file's text.
      vi: Bạn cũng có thể bấm **Tạo connector…** rồi dán nội dung tệp.
    page: connectors
    check:
      - {run: topic describe orders, until: '$[0].partition_details[0].end_offset >= 3', timeout: 2min}
      - {run: connector list, until: '$[*].name'}
    solution:
      - {run: connector create --file source.properties, timeout: 2min}
    measure:
      - label:
          en: The first record
          vi: Bản ghi đầu tiên
        run: consume orders -n 1

  - title:
      en: Add up each minute with SQL
      vi: Cộng theo từng phút bằng SQL
    text:
      en: >-
        In ksqlDB's SQL, a **stream** is a sequence of events, and a **table** has the latest value of each key. A
        **tumbling window** cuts time into equal pieces.


        The lab declares the stream `orders`, with the field `placed` as its time. Three orders arrived in this
        sequence: 10 dollars at 10:00:05, 20 at 10:01:10, and 5 at 10:00:50.
      vi: >-
        Trong SQL của ksqlDB, **stream** là một chuỗi sự kiện, còn **table** giữ giá trị mới nhất của mỗi khóa. **Cửa sổ
        tumbling** chia thời gian thành các khoảng bằng nhau.


        Bài này khai báo sẵn stream `orders`, lấy trường `placed` làm thời gian. Ba đơn đến theo thứ tự: 10 đô la lúc
        10:00:05, 20 lúc 10:01:10 và 5 lúc 10:00:50.
    setup:
      - run: >-
          sql -e "CREATE STREAM IF NOT EXISTS orders (customer VARCHAR, total INT, placed TIMESTAMP)
          WITH (KAFKA_TOPIC = 'orders', VALUE_FORMAT = 'JSON', TIMESTAMP = 'placed')"
        timeout: 2min
    predict:
      question:
        en: The window accepts late records for five minutes. What is the sum of the minute 10:00?
        vi: Cửa sổ chấp nhận bản ghi đến muộn trong năm phút. Tổng của phút 10:00 là bao nhiêu?
      choices:
        - en: '10'
          vi: '10'
        - en: '15'
          vi: '15'
        - en: '35'
          vi: '35'
      answer: 2
      explanation:
        en: >-
          Windows follow the time of the event, not of its arrival. The third order came within the **grace period**, so
          it updated the earlier window. After that, it would be dropped.
        vi: >-
          Cửa sổ dựa trên thời điểm của sự kiện, không phải lúc nó đến. Đơn thứ ba đến trong **thời gian gia hạn**
          (grace period), nên nó cập nhật cửa sổ trước. Muộn hơn nữa thì nó sẽ bị bỏ.
    task:
      en: >-
        On **SQL**, keep **From the beginning** and **Run** this:


        `CREATE TABLE sales AS SELECT customer, SUM(total) AS revenue FROM orders WINDOW TUMBLING (SIZE 1 MINUTE, GRACE
        PERIOD 5 MINUTES) GROUP BY customer;`
      vi: >-
        Trong **SQL**, giữ nguyên **Từ đầu** và **Chạy** câu lệnh sau:


        `CREATE TABLE sales AS SELECT customer, SUM(total) AS revenue FROM orders WINDOW TUMBLING (SIZE 1 MINUTE, GRACE
        PERIOD 5 MINUTES) GROUP BY customer;`
    hint:
      en: >-
        In a terminal, use `ripariumctl sql --from-beginning`. The first result takes a few seconds. If the query
        started at the end, run `DROP TABLE sales;` and try again.
      vi: >-
        Trong terminal, dùng `ripariumctl sql --from-beginning`. Kết quả đầu tiên mất vài giây. Nếu truy vấn bắt đầu từ
        cuối topic, hãy chạy `DROP TABLE sales;` rồi thử lại.
    page: sql
    check:
      - {run: topic list, until: '$[*].name == "SALES"'}
      - {shell: ripariumctl consume SALES, until: $.REVENUE >= 15, timeout: 2min}
    solution:
      - run: >-
          sql --from-beginning -e "CREATE TABLE sales AS SELECT customer, SUM(total) AS revenue FROM orders
          WINDOW TUMBLING (SIZE 1 MINUTE, GRACE PERIOD 5 MINUTES) GROUP BY customer"
        timeout: 2min
    measure:
      - label:
          en: Revenue of the minute 10:00
          vi: Doanh thu của phút 10:00
        run: sql -e "SELECT * FROM sales"
        until: $.WINDOWSTART == 1777888800000 && $.REVENUE > 10
        show: $.REVENUE

  - title:
      en: Change a schema safely
      vi: Thay đổi schema an toàn
    text:
      en: >-
        Nothing stops a producer from renaming a JSON field and breaking that query. A **schema registry**, such as AWS
        Glue's or Confluent's, checks each change first.


        The shop's invoices already have an Avro schema, with **BACKWARD** compatibility: a new schema must be able to
        read the previous one's records.
      vi: >-
        Không gì ngăn producer đổi tên một trường JSON và làm hỏng truy vấn vừa rồi. **Schema registry**, như của AWS
        Glue hay Confluent, kiểm tra trước mỗi thay đổi.


        Hóa đơn của cửa hàng đã có schema Avro với mức tương thích **BACKWARD**: schema mới phải đọc được bản ghi của
        schema trước.
    setup:
      - shell: ripariumctl schema check invoices-value with-currency.avsc > refusal.txt 2>&1 || true
    predict:
      question:
        en: Which change does the registry refuse?
        vi: Registry từ chối thay đổi nào?
      choices:
        - en: Adding a field without a default
          vi: Thêm trường không có giá trị mặc định
        - en: Removing a field
          vi: Bỏ một trường
        - en: Widening an int to a long
          vi: Nới kiểu int thành long
      answer: 1
      explanation:
        en: >-
          Old records lack the new field, so a reader needs a default for it. With BACKWARD, upgrade the consumers
          before the producers.
        vi: >-
          Bản ghi cũ không có trường mới, nên bên đọc cần giá trị mặc định cho nó. Với BACKWARD, hãy nâng cấp consumer
          trước producer.
    task:
      en: >-
        Select `invoices-value` and click **New version…**. Add this field, and correct it until you can **Register**
        it:


        `{"name": "currency", "type": "string"}`
      vi: >-
        Chọn `invoices-value` và bấm **Phiên bản mới…**. Thêm trường sau rồi sửa cho tới khi **Đăng ký** được:


        `{"name": "currency", "type": "string"}`
    hint:
      en: >-
        Give the field `"default": "USD"`. In a terminal, edit `with-currency.avsc` and run:


        `ripariumctl schema register invoices-value with-currency.avsc`
      vi: >-
        Thêm `"default": "USD"` cho trường đó. Trong terminal, sửa `with-currency.avsc` rồi chạy:


        `ripariumctl schema register invoices-value with-currency.avsc`
    page: schemas
    check:
      - shell: ripariumctl schema get invoices-value
        in: $.fields[*]
        until: $.name == "currency"
    solution:
      - shell: |
          echo '{"type": "record", "name": "Invoice", "fields": [{"name": "total", "type": "int"},
            {"name": "currency", "type": "string", "default": "USD"}]}' > with-currency.avsc
          ripariumctl schema register invoices-value with-currency.avsc
    measure:
      - label:
          en: The registry's answer without a default
          vi: Phản hồi của registry khi thiếu giá trị mặc định
        shell: cat refusal.txt

  - title:
      en: Archive to S3 with Firehose
      vi: Lưu vào S3 bằng Firehose
    text:
      en: >-
        **Amazon Data Firehose** collects a topic's records, and writes an S3 object when its buffer is full or its
        interval ends. The defaults are 5 MB and five minutes.


        The bucket `lake` is in this lab's own AWS account. Use the lab's terminal, because the window's AWS pages show
        a different account.
      vi: >-
        **Amazon Data Firehose** gom các bản ghi của topic và ghi thành một đối tượng S3 khi bộ đệm đầy hoặc hết thời
        gian chờ. Mặc định là 5 MB và năm phút.


        Bucket `lake` nằm trong tài khoản AWS riêng của bài. Hãy dùng terminal của bài, vì các trang AWS trong cửa sổ
        hiển thị một tài khoản khác.
    setup:
      - {shell: "ripariumctl aws call s3 'PUT /lake'", until: success, timeout: 2min}
    task:
      en: >-
        Deliver `orders` to the bucket:


        `ripariumctl firehose create archive --cluster pipeline --topic orders --bucket lake --from-beginning --newline
        --buffer-interval 2s`
      vi: >-
        Chuyển `orders` vào bucket:


        `ripariumctl firehose create archive --cluster pipeline --topic orders --bucket lake --from-beginning --newline
        --buffer-interval 2s`
    hint:
      en: >-
        Without `--from-beginning`, a stream waits for new records. This shows its buffer, objects and problems:


        `ripariumctl firehose describe archive`
      vi: >-
        Nếu thiếu `--from-beginning`, stream chỉ chờ bản ghi mới. Lệnh sau cho xem bộ đệm, các đối tượng và vấn đề của
        nó:


        `ripariumctl firehose describe archive`
    page: groups
    check:
      - shell: case $(ripariumctl aws call s3 'GET /lake') in *'<Key>'*) ;; *) exit 1 ;; esac
    solution:
      - shell: >-
          ripariumctl firehose create archive --cluster pipeline --topic orders --bucket lake --from-beginning
          --newline --buffer-interval 2s
    measure:
      - label:
          en: The first line of the object in S3
          vi: Dòng đầu của đối tượng trong S3
        shell: |
          list=$(ripariumctl aws call s3 'GET /lake')
          key=${list#*<Key>}
          ripariumctl aws call s3 "GET /lake/${key%%<*}" | head -n 1

  - title:
      en: Give Lambda a bad record
      vi: Đưa cho Lambda một bản ghi lỗi
    text:
      en: >-
        An **event source mapping** polls a topic, invokes a Lambda function with each batch, and commits when the
        function succeeds.


        The topic now has five records. The fourth is broken, and makes the function `mailer` fail.
      vi: >-
        **Event source mapping** đọc topic, gọi hàm Lambda với từng batch và commit khi hàm chạy thành công.


        Topic hiện có năm bản ghi. Bản ghi thứ tư bị hỏng và làm hàm `mailer` báo lỗi.
    setup:
      - shell: ripariumctl function add mailer --command 'sh handler.sh'
      - run: produce orders
        input: |
          broken
          {"customer": "binh", "total": 40, "placed": "2026-05-04T10:02:00"}
    predict:
      question:
        en: Each batch has one record. What happens to the good fifth record?
        vi: Mỗi batch có một bản ghi. Bản ghi thứ năm, vốn hợp lệ, sẽ ra sao?
      choices:
        - en: It is processed at once
          vi: Được xử lý ngay
        - en: It is discarded
          vi: Bị loại bỏ
        - en: It waits behind the broken one
          vi: Phải chờ sau bản ghi hỏng
      answer: 3
      explanation:
        en: >-
          By default, the mapping keeps retrying to preserve the order. One **poison record** blocks its partition, and
          Lambda's metric `OffsetLag` grows with each new record.
        vi: >-
          Theo mặc định, mapping cứ thử lại để giữ thứ tự. Một **bản ghi độc** (poison record) chặn cả partition, và chỉ
          số `OffsetLag` của Lambda tăng theo mỗi bản ghi mới.
    task:
      en: >-
        Connect the function to the topic:


        `ripariumctl mapping create mailer orders --cluster pipeline --group mailer --from-beginning --batch-size 1`
      vi: >-
        Nối hàm với topic:


        `ripariumctl mapping create mailer orders --cluster pipeline --group mailer --from-beginning --batch-size 1`
    hint:
      en: >-
        This shows the batches and the function's log:


        `ripariumctl mapping describe mailer`
      vi: >-
        Lệnh sau cho xem các batch và log của hàm:


        `ripariumctl mapping describe mailer`
    page: groups
    check:
      - {shell: ripariumctl mapping list -o json, until: '$[*].failedRecords > 0'}
    solution:
      - shell: ripariumctl mapping create mailer orders --cluster pipeline --group mailer --from-beginning --batch-size 1
    measure:
      - label:
          en: Records processed, of five
          vi: Số bản ghi đã xử lý, trên tổng số năm
        shell: ripariumctl mapping list -o json
        show: $[0].deliveredRecords

  - title:
      en: Set the bad record aside
      vi: Tách bản ghi lỗi ra
    text:
      en: >-
        With a retry limit and an **on-failure destination**, the mapping saves what fails and moves on. The destination
        can be SQS, SNS, S3 or a topic. Kafka Connect calls this a **dead letter queue**.


        A new mapping with the same group continues at the committed offset.
      vi: >-
        Khi có giới hạn số lần thử và **đích nhận khi lỗi** (on-failure destination), mapping lưu lại phần bị lỗi rồi đi
        tiếp. Đích có thể là SQS, SNS, S3 hoặc một topic. Kafka Connect gọi đây là **dead letter queue**.


        Mapping mới dùng cùng group sẽ đọc tiếp từ offset đã commit.
    task:
      en: >-
        Run `ripariumctl mapping delete mailer`. Then create the mapping again, and add these options:


        `--max-retries 1 --on-failure kafka://orders-dlq`
      vi: >-
        Chạy `ripariumctl mapping delete mailer`. Sau đó tạo lại mapping và thêm các tùy chọn:


        `--max-retries 1 --on-failure kafka://orders-dlq`
    hint:
      en: >-
        `aws lambda update-event-source-mapping` can change the mapping instead. Afterwards, open `orders-dlq` to see
        what failed.
      vi: >-
        Bạn cũng có thể sửa mapping bằng `aws lambda update-event-source-mapping`. Sau đó mở `orders-dlq` để xem phần bị
        lỗi.
    page: topics
    check:
      - {run: topic describe orders-dlq, until: '$[0].partition_details[0].end_offset > 0'}
      - {shell: ripariumctl mapping list -o json, until: '$[*].lag == 0'}
    solution:
      - shell: ripariumctl mapping delete mailer --yes
      - shell: >-
          ripariumctl mapping create mailer orders --cluster pipeline --group mailer --from-beginning --batch-size 1
          --max-retries 1 --on-failure kafka://orders-dlq
    measure:
      - label:
          en: Records in orders-dlq
          vi: Số bản ghi trong orders-dlq
        run: topic describe orders-dlq
        show: $[0].partition_details[0].end_offset
      - label:
          en: Lag of the mapping
          vi: Độ trễ của mapping
        shell: ripariumctl mapping list -o json
        show: $[0].lag
