version: 1
name: large-records
preset: ha
topics:
  - {name: reports, partitions: 1, replication_factor: 3}

lab:
  title:
    en: A 10 MB record
    vi: Bản ghi 10 MB
  summary:
    en: Hit the size limit, and get past it with compression, configuration or a reference.
    vi: Chạm giới hạn kích thước, rồi vượt qua bằng cách nén, đổi cấu hình hoặc gửi tham chiếu.
  minutes: 10
  questions:
    - question:
        en: >-
          A topic allows 11 MB. A Java producer still throws RecordTooLargeException for 10 MB, without sending
          anything. What must you raise?
        vi: >-
          Topic cho phép 11 MB. Một producer Java vẫn ném RecordTooLargeException với bản ghi 10 MB mà chưa hề gửi đi.
          Bạn phải tăng thiết lập nào?
      choices:
        - en: batch.size
          vi: batch.size
        - en: replica.fetch.max.bytes
          vi: replica.fetch.max.bytes
        - en: send.buffer.bytes
          vi: send.buffer.bytes
        - en: max.request.size
          vi: max.request.size
      answer: 4
      explanation:
        en: >-
          The Java producer has its own limit of 1 MiB, and checks each record against it before compression. A record
          above `batch.size` simply gets its own batch.
        vi: >-
          Producer Java có giới hạn riêng là 1 MiB và kiểm tra từng bản ghi trước khi nén. Bản ghi lớn hơn
          `batch.size` chỉ đơn giản là được gửi trong một batch riêng.
    - question:
        en: >-
          You add a revision with a higher message.max.bytes to a cluster's MSK configuration. Large records are still
          refused. What is missing?
        vi: >-
          Bạn thêm vào cấu hình MSK của cluster một bản sửa đổi có message.max.bytes cao hơn. Bản ghi lớn vẫn bị từ chối.
          Còn thiếu bước nào?
      choices:
        - en: Rebooting each broker
          vi: Khởi động lại từng broker
        - en: Applying the revision to the cluster
          vi: Áp dụng bản sửa đổi cho cluster
        - en: A quota increase from AWS
          vi: Xin AWS tăng quota
        - en: Creating the topics again
          vi: Tạo lại các topic
      answer: 2
      explanation:
        en: >-
          A cluster uses one revision, and stays on it even after a reboot. `UpdateClusterConfiguration` selects the
          new one, and MSK then restarts the brokers one at a time.
        vi: >-
          Cluster dùng một bản sửa đổi cụ thể và vẫn giữ nó sau khi khởi động lại. `UpdateClusterConfiguration` chọn bản
          mới, rồi MSK khởi động lại lần lượt từng broker.
    - question:
        en: An application on MSK Serverless must pass on videos of 50 MB. What should it do?
        vi: Một ứng dụng trên MSK Serverless cần chuyển các video 50 MB. Nó nên làm gì?
      choices:
        - en: Apply a custom MSK configuration
          vi: Áp dụng cấu hình MSK tùy chỉnh
        - en: Raise the topic's max.message.bytes
          vi: Tăng max.message.bytes của topic
        - en: Put them in S3, and send their location
          vi: Lưu chúng vào S3 rồi gửi vị trí
        - en: Compress them with zstd
          vi: Nén chúng bằng zstd
      answer: 3
      explanation:
        en: >-
          Serverless allows at most 8 MiB, and has no custom broker configuration. Video is compressed already. A
          reference keeps the record small, whatever the size of the file.
        vi: >-
          Serverless cho phép tối đa 8 MiB và không có cấu hình broker tùy chỉnh. Video vốn đã được nén. Tham chiếu
          giữ cho bản ghi luôn nhỏ, dù tệp lớn đến đâu.

steps:
  - title:
      en: The default limit
      vi: Giới hạn mặc định
    text:
      en: >-
        A hospital wants to send scans of 10 MB through Kafka. The lab plays its producer, and sends the file
        `scan.bin` as one record when your topic is ready.
      vi: >-
        Một bệnh viện muốn gửi ảnh chụp 10 MB qua Kafka. Bài thực hành đóng vai producer của họ và gửi tệp `scan.bin`
        thành một bản ghi khi topic của bạn sẵn sàng.
    setup:
      - shell: head -c 10000000 /dev/urandom > scan.bin
    predict:
      question:
        en: What will a topic with default settings do with it?
        vi: Topic dùng cấu hình mặc định sẽ làm gì với nó?
      choices:
        - en: Split it into smaller records
          vi: Chia nó thành các bản ghi nhỏ hơn
        - en: Refuse it
          vi: Từ chối nó
        - en: Accept it, and throttle the producer
          vi: Nhận nó và giảm tốc producer
      answer: 2
      explanation:
        en: >-
          By default, a record batch can have about 1 MB. The broker answers `MESSAGE_TOO_LARGE`, and a retry cannot
          help. Kafka never splits a record.
        vi: >-
          Theo mặc định, một batch bản ghi chỉ được khoảng 1 MB. Broker trả về `MESSAGE_TOO_LARGE` và gửi lại cũng vô
          ích. Kafka không bao giờ chia nhỏ một bản ghi.
    task:
      en: Create the topic `scans` with default settings.
      vi: Tạo topic `scans` với cấu hình mặc định.
    hint:
      en: >-
        On **Topics**, click **Create topic…**.


        In a terminal: `ripariumctl topic create scans`
      vi: >-
        Ở trang **Topic**, bấm **Tạo topic…**.


        Trong terminal: `ripariumctl topic create scans`
    page: topics
    check:
      - run: topic describe scans
        until: '!$[0].config["max.message.bytes"]'
    solution:
      - run: topic create scans
    measure:
      - label:
          en: Sending the scan
          vi: Gửi ảnh chụp
        shell: ripariumctl produce scans --whole < scan.bin
        fails: max.message.bytes

  - title:
      en: Try compression
      vi: Thử nén
    text:
      en: >-
        Scans do not compress, but the 10 MB of text in `report.txt` do. Either the producer can compress it, or the
        broker, if the topic has a `compression.type`.
      vi: >-
        Ảnh chụp không nén được, nhưng 10 MB văn bản trong `report.txt` thì có. Producer có thể nén nó, hoặc broker
        nén nếu topic có đặt `compression.type`.
    setup:
      - shell: yes 'All values are within the normal range.' | head -c 10000000 > report.txt
    predict:
      question:
        en: Whose compression gets the report past the limit?
        vi: Bên nào nén thì báo cáo mới lọt qua giới hạn?
      choices:
        - en: Only the producer's
          vi: Chỉ producer
        - en: Only the broker's
          vi: Chỉ broker
        - en: Either of them
          vi: Bên nào cũng được
      answer: 1
      explanation:
        en: >-
          The broker checks the size of a batch as it arrives. Compression in the producer also saves network traffic
          and the broker's CPU.
        vi: >-
          Broker kiểm tra kích thước batch ngay khi nhận. Nén ở producer còn tiết kiệm lưu lượng mạng và CPU của
          broker.
    task:
      en: Set `compression.type` of the topic `reports` to `zstd`. The lab then sends the report both ways.
      vi: >-
        Đặt `compression.type` của topic `reports` thành `zstd`. Sau đó bài thực hành sẽ gửi báo cáo theo cả hai cách.
    hint:
      en: >-
        Open `reports` and its **Configuration** tab. Select the key, press F2, and click **Save…**.


        In a terminal: `ripariumctl config set topic reports compression.type=zstd`
      vi: >-
        Mở `reports` rồi vào thẻ **Cấu hình**. Chọn khóa, nhấn F2 để sửa rồi bấm **Lưu…**.


        Trong terminal: `ripariumctl config set topic reports compression.type=zstd`
    page: topics
    check:
      - run: config describe topic reports compression.type
        until: $[0].value == "zstd"
    solution:
      - run: config set topic reports compression.type=zstd
    measure:
      - label:
          en: Left to the broker
          vi: Để broker nén
        shell: ripariumctl produce reports --whole < report.txt
        fails: max.message.bytes
      - label:
          en: Compressed by the producer
          vi: Producer tự nén
        shell: ripariumctl produce reports --whole --compression zstd < report.txt
      - label:
          en: Bytes in the log
          vi: Số byte trong log
        run: segments reports
        show: $[0].size

  - title:
      en: Raise a topic's limit
      vi: Nâng giới hạn của một topic
    text:
      en: >-
        The topic config `max.message.bytes` takes effect without a restart. It counts the whole batch, so leave room
        for the key and the headers.
      vi: >-
        Cấu hình topic `max.message.bytes` có hiệu lực mà không cần khởi động lại. Nó tính cả batch, nên hãy chừa chỗ
        cho khóa và header.
    predict:
      question:
        en: >-
          Followers fetch 1 MiB per partition (replica.fetch.max.bytes). What happens to a 10 MB record with acks=all?
        vi: >-
          Follower mỗi lần lấy 1 MiB cho mỗi partition (replica.fetch.max.bytes). Điều gì xảy ra với bản ghi 10 MB
          dùng acks=all?
      choices:
        - en: Replication gets stuck on it
          vi: Việc sao chép bị kẹt ở đó
        - en: The leader still refuses it
          vi: Leader vẫn từ chối nó
        - en: It is replicated and acknowledged
          vi: Nó được sao chép và xác nhận
      answer: 3
      explanation:
        en: >-
          Fetch limits are soft. The first batch of a response is returned even if it is larger, so followers and
          consumers always make progress.
        vi: >-
          Giới hạn fetch là giới hạn mềm. Batch đầu tiên của phản hồi luôn được trả về dù lớn hơn, nên follower và
          consumer không bao giờ bị kẹt.
    task:
      en: Set `max.message.bytes` of `scans` to 10485760, which is 10 MiB.
      vi: Đặt `max.message.bytes` của `scans` thành 10485760, tức 10 MiB.
    hint:
      en: >-
        Edit the key on the **Configuration** tab of `scans`, and click **Save…**.


        In a terminal: `ripariumctl config set topic scans max.message.bytes=10485760`
      vi: >-
        Sửa khóa này ở thẻ **Cấu hình** của `scans` rồi bấm **Lưu…**.


        Trong terminal: `ripariumctl config set topic scans max.message.bytes=10485760`
    page: topics
    check:
      - run: config describe topic scans max.message.bytes
        until: $[0].value >= 10000100
    solution:
      - run: config set topic scans max.message.bytes=10485760
    measure:
      - label:
          en: Sending the scan
          vi: Gửi ảnh chụp
        shell: ripariumctl produce scans --whole --key scan-1 < scan.bin
        until: success
        timeout: 30s
      - label:
          en: Bytes read back
          vi: Số byte đọc lại được
        shell: ripariumctl consume scans --key scan-1 --max-messages 1 --raw --format %s | wc -c

  - title:
      en: Raise the cluster's limit
      vi: Nâng giới hạn của cả cluster
    text:
      en: >-
        The broker config `message.max.bytes` is the default of all topics. Raise `replica.fetch.max.bytes` with it,
        so that followers copy large records efficiently.


        On MSK, both go into a **custom configuration**. Applying it causes a rolling restart, as it does here.
      vi: >-
        Cấu hình broker `message.max.bytes` là mặc định cho mọi topic. Hãy tăng cả `replica.fetch.max.bytes` để
        follower chép bản ghi lớn hiệu quả.


        Trên MSK, cả hai được đặt trong một **cấu hình tùy chỉnh**. Áp dụng nó sẽ khiến các broker khởi động lại luân
        phiên, giống như ở đây.
    task:
      en: Set `message.max.bytes` and `replica.fetch.max.bytes` to 10485760 for all brokers.
      vi: Đặt `message.max.bytes` và `replica.fetch.max.bytes` thành 10485760 cho mọi broker.
    hint:
      en: >-
        On **Brokers → Configuration**, choose **All brokers**, edit both keys and click **Save…**.


        In a terminal: `ripariumctl config set --rolling KEY=VALUE KEY=VALUE`
      vi: >-
        Ở trang **Broker → Cấu hình**, chọn **Mọi broker**, sửa cả hai khóa rồi bấm **Lưu…**.


        Trong terminal: `ripariumctl config set --rolling KEY=VALUE KEY=VALUE`
    page: configuration
    check:
      # Broker 3 restarts last.
      - run: config describe broker 3 message.max.bytes replica.fetch.max.bytes
        until: $[0].value >= 10000100 && $[1].value >= 10000100
      - run: status
        until: $.health == "healthy"
    solution:
      - run: config set --rolling message.max.bytes=10485760 replica.fetch.max.bytes=10485760
    measure:
      - label:
          en: Limit that reports inherits
          vi: Giới hạn mà reports thừa hưởng
        run: config describe topic reports max.message.bytes
        show: $[0].value
      - label:
          en: Sending the uncompressed report
          vi: Gửi báo cáo chưa nén
        shell: ripariumctl produce reports --whole < report.txt

  - title:
      en: Send a reference instead
      vi: Gửi tham chiếu thay cho dữ liệu
    text:
      en: >-
        Each scan takes 30 MB on three replicas, and delays the records behind it.


        With the **claim check** pattern, the producer puts the file in S3 and sends only its location. The object
        must then live at least as long as the record.
      vi: >-
        Mỗi ảnh chụp chiếm 30 MB trên ba replica và làm chậm các bản ghi phía sau.


        Với mẫu **claim check**, producer lưu tệp vào S3 và chỉ gửi vị trí của nó. Khi đó đối tượng trên S3 phải tồn
        tại ít nhất lâu bằng bản ghi.
    task:
      en: Produce a record to `scans` with the value `s3://scans/2.bin`.
      vi: Ghi vào `scans` một bản ghi có giá trị `s3://scans/2.bin`.
    hint:
      en: >-
        Open `scans` and click **Produce…**.


        In a terminal: `echo s3://scans/2.bin | ripariumctl produce scans`
      vi: >-
        Mở `scans` rồi bấm **Ghi…**.


        Trong terminal: `echo s3://scans/2.bin | ripariumctl produce scans`
    page: topics
    check:
      - run: consume scans --grep s3://scans
        until: $.topic
    solution:
      - {run: produce scans, input: "s3://scans/2.bin"}
    measure:
      - label:
          en: Bytes of the reference
          vi: Số byte của tham chiếu
        shell: ripariumctl consume scans --grep s3://scans --max-messages 1 --format %s | wc -c
