version: 1
name: retention
preset: ha
tiered_storage: true
topics:
  - {name: clicks, partitions: 1, replication_factor: 3}
  - {name: prices, partitions: 1, replication_factor: 3, config: {cleanup.policy: compact}}
  - {name: audit, partitions: 1, replication_factor: 3, config: {retention.ms: -1}}

lab:
  title:
    en: Retention, full disks and tiered storage
    vi: Thời hạn giữ, đĩa đầy và lưu trữ phân tầng
  summary:
    en: Expire and compact records, fill a disk, and read old records from the remote tier.
    vi: Cho bản ghi hết hạn, thu gọn log, làm đầy đĩa và đọc bản ghi cũ từ tầng từ xa.
  minutes: 12
  files:
    old-records.sh: |
      # Writes 1,000 records to the topic $1, with a timestamp of two days ago.
      timestamp=$(($(date +%s) - 2 * 86400))000
      seq -f "{\"timestamp\": $timestamp, \"value\": \"event %g\"}" 1000 | ripariumctl produce "$1" --json
  questions:
    - question:
        en: >-
          A topic has 10 partitions, 3 replicas and a retention.bytes of 1 GiB. About how much disk space can it keep
          in the cluster?
        vi: >-
          Một topic có 10 partition, 3 replica và retention.bytes là 1 GiB. Nó có thể chiếm khoảng bao nhiêu dung
          lượng đĩa trong cluster?
      choices:
        - en: "1 GiB"
          vi: "1 GiB"
        - en: "3 GiB"
          vi: "3 GiB"
        - en: "10 GiB"
          vi: "10 GiB"
        - en: "30 GiB or more"
          vi: "30 GiB trở lên"
      answer: 4
      explanation:
        en: >-
          The limit applies to each partition, and every replica has a full copy. Only whole segments are deleted, so
          each can exceed the limit by about one segment.
        vi: >-
          Giới hạn áp dụng cho từng partition, và mỗi replica giữ một bản đầy đủ. Kafka chỉ xóa nguyên segment, nên
          mỗi replica có thể vượt giới hạn khoảng một segment.
    - question:
        en: >-
          Storage auto scaling has doubled the volumes of an MSK cluster. A week later they are 10% full. What does
          MSK do?
        vi: >-
          Tính năng tự động tăng dung lượng đã nhân đôi ổ đĩa của một cluster MSK. Một tuần sau chúng chỉ đầy 10%. MSK sẽ
          làm gì?
      choices:
        - en: It keeps their size, and bills for it
          vi: Giữ nguyên dung lượng và tính tiền toàn bộ
        - en: It shrinks them after six hours
          vi: Thu nhỏ chúng sau sáu giờ
        - en: It shrinks them at the next patch
          vi: Thu nhỏ chúng vào lần vá sau
        - en: It bills only for the used space
          vi: Chỉ tính tiền phần đã dùng
      answer: 1
      explanation:
        en: >-
          The volumes of Standard brokers only grow, and you pay for the provisioned size. Smaller ones need a new
          cluster. Six hours is the minimum time between two increases.
        vi: >-
          Ổ đĩa của broker Standard chỉ tăng được, và bạn trả tiền theo dung lượng đã cấp. Muốn ổ nhỏ hơn phải tạo cluster
          mới. Sáu giờ là khoảng cách tối thiểu giữa hai lần tăng.
    - question:
        en: >-
          Kafka consumers must be able to replay a year of events, but mostly read the last day. What does that at the
          lowest cost?
        vi: >-
          Consumer Kafka phải đọc lại được sự kiện của cả năm, nhưng chủ yếu chỉ đọc ngày gần nhất. Cách nào đáp ứng
          với chi phí thấp nhất?
      choices:
        - en: Compaction with larger volumes
          vi: Thu gọn log và dùng ổ đĩa lớn hơn
        - en: Tiering, with a local retention of a day
          vi: Phân tầng, giữ cục bộ một ngày
        - en: Tiering, with the default local retention
          vi: Phân tầng, giữ cục bộ theo mặc định
        - en: Tiering, with a retention.ms of a day
          vi: Phân tầng, retention.ms là một ngày
      answer: 2
      explanation:
        en: >-
          `retention.ms` covers both tiers, so it must be a year. By default the local retention is just as long,
          which frees no space. Compaction would discard history, and a compacted topic cannot be tiered.
        vi: >-
          `retention.ms` áp dụng cho cả hai tầng nên phải là một năm. Mặc định thời hạn giữ cục bộ cũng dài bằng vậy
          nên không giải phóng được chỗ nào. Thu gọn sẽ làm mất lịch sử, và topic thu gọn không phân tầng được.

steps:
  - title:
      en: Let records expire
      vi: Cho bản ghi hết hạn
    text:
      en: >-
        A partition is stored in files called **segments**. Kafka deletes a segment when its newest record is older
        than `retention.ms`, which is 7 days by default.


        The topic `clicks` has a segment with 1,000 records from two days ago, and another with 10 from today.
      vi: >-
        Partition được lưu trong các tệp gọi là **segment**. Kafka xóa một segment khi bản ghi mới nhất của nó cũ hơn
        `retention.ms`, mặc định là 7 ngày.


        Topic `clicks` có một segment chứa 1.000 bản ghi từ hai ngày trước và một segment chứa 10 bản ghi của hôm nay.
    setup:
      - shell: sh old-records.sh clicks
      - run: topic clean clicks
      - shell: seq 10 | ripariumctl produce clicks
    predict:
      question:
        en: Nobody has read these records. What remains with a retention of one day?
        vi: Chưa ai đọc các bản ghi này. Với thời hạn giữ một ngày thì còn lại gì?
      choices:
        - en: All of them, until they are read
          vi: Tất cả, cho đến khi được đọc
        - en: "10 records, from offset 0"
          vi: "10 bản ghi, từ offset 0"
        - en: "10 records, from offset 1000"
          vi: "10 bản ghi, từ offset 1000"
      answer: 3
      explanation:
        en: >-
          Retention does not wait for consumers, and offsets never change. A group that falls behind the first offset
          has missed those records, and continues according to `auto.offset.reset`.
        vi: >-
          Việc xóa dữ liệu hết hạn không chờ consumer, và offset không bao giờ đổi. Group nào tụt lại sau offset đầu
          tiên sẽ mất các bản ghi đó và đọc tiếp theo `auto.offset.reset`.
    task:
      en: Set `retention.ms` of `clicks` to one day, which is 86400000.
      vi: Đặt `retention.ms` của `clicks` thành một ngày, tức 86400000.
    hint:
      en: >-
        Open `clicks` and its **Configuration** tab. Select the key, press F2, and click **Save…**.


        In a terminal: `ripariumctl config set topic clicks retention.ms=86400000`
      vi: >-
        Mở `clicks` rồi vào thẻ **Cấu hình**. Chọn khóa, nhấn F2 để sửa rồi bấm **Lưu…**.


        Trong terminal: `ripariumctl config set topic clicks retention.ms=86400000`
    page: topics
    check:
      - run: config describe topic clicks retention.ms
        until: $[0].value >= 0 && $[0].value <= 86400000
    solution:
      - run: config set topic clicks retention.ms=86400000
    measure:
      - label:
          en: First offset
          vi: Offset đầu tiên
        shell: ripariumctl topic clean clicks >&2; ripariumctl topic describe clicks -o json
        in: $[0].partition_details[0]
        until: $.first_offset > 0
        show: $.first_offset
        timeout: 20s
      - label:
          en: Records left
          vi: Số bản ghi còn lại
        shell: ripariumctl consume clicks --format '%o\n' | wc -l

  - title:
      en: Compact a topic
      vi: Thu gọn một topic
    text:
      en: >-
        With `cleanup.policy=compact`, Kafka removes records by key instead of by age. The topic `prices` has tea=1,
        coffee=2, tea=3 and tea=4.


        Kafka compacts only closed segments, in the background. Riparium can close the segment and do it now.
      vi: >-
        Với `cleanup.policy=compact`, Kafka loại bản ghi theo khóa chứ không theo tuổi. Topic `prices` có tea=1,
        coffee=2, tea=3 và tea=4.


        Kafka chỉ thu gọn các segment đã đóng và làm việc đó ở chế độ nền. Riparium có thể đóng segment và thu gọn
        ngay.
    setup:
      - shell: printf '%s\n' tea=1 coffee=2 tea=3 tea=4 | ripariumctl produce prices --key-separator =
    predict:
      question:
        en: Which records survive the compaction?
        vi: Những bản ghi nào còn lại sau khi thu gọn?
      choices:
        - en: coffee=2 and tea=4
          vi: coffee=2 và tea=4
        - en: tea=1 and coffee=2
          vi: tea=1 và coffee=2
        - en: Only tea=4
          vi: Chỉ tea=4
      answer: 1
      explanation:
        en: >-
          The newest record of each key stays, with its offset, however old it is. To delete a key, produce a
          **tombstone**, which is a record with a null value.
        vi: >-
          Bản ghi mới nhất của mỗi khóa được giữ lại cùng offset của nó, dù cũ đến đâu. Muốn xóa một khóa, hãy ghi một
          **tombstone**, tức bản ghi có giá trị null.
    task:
      en: Run compaction on `prices`.
      vi: Chạy thu gọn cho `prices`.
    hint:
      en: >-
        On **Topics**, right-click `prices` and choose **Run retention and compaction…**.


        In a terminal: `ripariumctl topic clean prices`
      vi: >-
        Ở trang **Topic**, nhấp chuột phải vào `prices` rồi chọn **Xóa dữ liệu hết hạn và thu gọn…**.


        Trong terminal: `ripariumctl topic clean prices`
    page: topics
    check:
      - run: consume prices --max-messages 1
        until: $.offset > 0
    solution:
      - run: topic clean prices
    measure:
      - label:
          en: Records left
          vi: Các bản ghi còn lại
        run: consume prices --format '%k=%s (offset %o) '

  - title:
      en: Fill a disk
      vi: Làm đầy đĩa
    text:
      en: >-
        The topic `audit` keeps its records forever, with `retention.ms=-1`. It has 1,000 old ones. But each Standard
        broker on MSK has an EBS volume of a fixed size.
      vi: >-
        Topic `audit` giữ bản ghi mãi mãi nhờ `retention.ms=-1`. Nó đang có 1.000 bản ghi cũ. Nhưng mỗi broker
        Standard trên MSK chỉ có một ổ EBS với dung lượng cố định.
    setup:
      - shell: sh old-records.sh audit
      - run: topic clean audit
    predict:
      question:
        en: What does a broker do when its disk is full?
        vi: Broker làm gì khi đĩa của nó đầy?
      choices:
        - en: It deletes its oldest segments
          vi: Xóa các segment cũ nhất
        - en: It stops serving, and leaves the ISR
          vi: Ngừng phục vụ và rời ISR
        - en: It moves replicas to other brokers
          vi: Chuyển replica sang broker khác
      answer: 2
      explanation:
        en: >-
          Kafka never deletes records early to make room. Its broker halts, and Riparium's is fenced. The other
          brokers store the same records, so they usually fill up next. AWS recommends an alarm at 85% of
          `KafkaDataLogsDiskUsed`.
        vi: >-
          Kafka không bao giờ xóa sớm bản ghi để lấy chỗ. Broker của Kafka sẽ dừng hẳn, còn broker của Riparium bị
          loại khỏi cluster. Các broker khác lưu cùng dữ liệu nên thường sẽ đầy theo. AWS khuyên đặt cảnh báo khi
          `KafkaDataLogsDiskUsed` đạt 85%.
    task:
      en: Simulate a full disk on broker 1. The lab then writes a record to `audit`.
      vi: Giả lập đĩa đầy trên broker 1. Sau đó bài thực hành sẽ ghi một bản ghi vào `audit`.
    hint:
      en: >-
        On **Overview**, right-click broker 1 and choose **Disk → Full disk**.


        In a terminal: `ripariumctl disk full 1`
      vi: >-
        Ở trang **Tổng quan**, nhấp chuột phải vào broker 1 rồi chọn **Đĩa → Đĩa đầy**.


        Trong terminal: `ripariumctl disk full 1`
    page: home
    check:
      - run: status
        until: $.brokers[0].disk == "full"
    solution:
      - run: disk full 1
    measure:
      - label:
          en: Write with acks=all
          vi: Ghi với acks=all
        run: produce audit
        input: The disk is full.
      - label:
          en: ISR of audit
          vi: ISR của audit
        run: topic describe audit
        in: $[0].partition_details[0]
        until: "!($.isr[*] == 1)"
        show: $.isr
        timeout: 20s

  - title:
      en: Grow the volume
      vi: Tăng dung lượng ổ đĩa
    text:
      en: >-
        MSK's `UpdateBrokerStorage` grows the volumes of all brokers without a restart, up to 16 TiB each. Auto
        scaling can do it for you.


        After an increase, you must wait at least six hours for the next one.
      vi: >-
        `UpdateBrokerStorage` của MSK tăng ổ đĩa của mọi broker mà không cần khởi động lại, tối đa 16 TiB mỗi ổ. Tính
        năng tự động tăng dung lượng có thể làm thay bạn.


        Sau mỗi lần tăng, bạn phải chờ ít nhất sáu giờ mới được tăng tiếp.
    task:
      en: Grow the storage of broker 1 to 20 GiB, and undo the simulated fault.
      vi: Tăng dung lượng của broker 1 lên 20 GiB và hoàn tác sự cố giả lập.
    hint:
      en: >-
        Right-click broker 1 and choose **Grow storage…**. Then choose **Faults → Undo all faults**.


        In a terminal: `ripariumctl broker resize 1 --storage-gib 20; ripariumctl heal`
      vi: >-
        Nhấp chuột phải vào broker 1 rồi chọn **Tăng dung lượng…**. Sau đó chọn **Sự cố → Hoàn tác mọi sự cố**.


        Trong terminal: `ripariumctl broker resize 1 --storage-gib 20; ripariumctl heal`
    page: brokers
    check:
      - run: status
        until: $.brokers[0].disk_size >= 21474836480 && $.brokers[0].disk == "ok" && $.health == "healthy"
    solution:
      - run: broker resize 1 --storage-gib 20
      - run: heal
    measure:
      - label:
          en: ISR of audit
          vi: ISR của audit
        run: topic describe audit
        show: $[0].partition_details[0].isr

  - title:
      en: Tier the old records
      vi: Phân tầng bản ghi cũ
    text:
      en: >-
        With **tiered storage**, the leader copies closed segments to a cheaper remote store. The brokers delete their
        copies after `local.retention.ms`.


        You enable it first for the cluster, which is done here, and then for each topic.
      vi: >-
        Với **lưu trữ phân tầng**, leader chép các segment đã đóng sang một kho từ xa rẻ hơn. Broker xóa bản cục bộ
        sau `local.retention.ms`.


        Bạn bật nó cho cluster trước (ở đây đã bật sẵn), rồi bật cho từng topic.
    predict:
      question:
        en: Offset 0 has left the brokers' disks. What does a consumer need to read it?
        vi: Offset 0 không còn trên đĩa của broker. Consumer cần gì để đọc được nó?
      choices:
        - en: Credentials for the remote store
          vi: Quyền truy cập kho từ xa
        - en: A restore of the segment
          vi: Khôi phục segment trước
        - en: Nothing special
          vi: Không cần gì thêm
      answer: 3
      explanation:
        en: >-
          The broker reads the remote segment and answers an ordinary fetch. The first bytes take longer, and MSK
          charges for the retrieval.
        vi: >-
          Broker đọc segment từ xa và trả lời như một lần fetch bình thường. Những byte đầu tiên đến chậm hơn, và MSK
          tính phí truy xuất.
    task:
      en: Enable tiering for `audit`, with a local retention of one hour. Keep its total retention unlimited.
      vi: Bật phân tầng cho `audit` với thời hạn giữ cục bộ một giờ. Vẫn để tổng thời hạn giữ là không giới hạn.
    hint:
      en: >-
        Open `audit` and its **Storage** tab. Click **Enable tiering…** and set **Local retention**.


        In a terminal: `ripariumctl topic alter audit -c remote.storage.enable=true -c local.retention.ms=3600000`
      vi: >-
        Mở `audit` rồi vào thẻ **Lưu trữ**. Bấm **Bật phân tầng…** và đặt **Thời hạn giữ cục bộ**.


        Trong terminal: `ripariumctl topic alter audit -c remote.storage.enable=true -c local.retention.ms=3600000`
    page: topics
    check:
      - run: tiered-storage status audit
        until: $.partitions[0].remote.local_log_start_offset >= 1000
    solution:
      - run: topic alter audit -c remote.storage.enable=true -c local.retention.ms=3600000
    measure:
      - label:
          en: First offset on the leader's disk
          vi: Offset đầu tiên trên đĩa của leader
        run: tiered-storage status audit
        show: $.partitions[0].remote.local_log_start_offset
      - label:
          en: First offset that a consumer reads
          vi: Offset đầu tiên consumer đọc được
        run: consume audit --max-messages 1
        show: $.offset
