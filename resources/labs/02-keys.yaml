version: 1
name: keys
preset: ha
topics:
  - {name: orders, partitions: 3, replication_factor: 3}

lab:
  title:
    en: Keys, order and partitions
    vi: Khóa, thứ tự và partition
  summary:
    en: See which order Kafka guarantees, and how adding partitions breaks it.
    vi: Xem Kafka bảo đảm thứ tự đến đâu, và việc thêm partition phá vỡ thứ tự đó ra sao.
  minutes: 8
  questions:
    - question:
        en: A bank must process each account's transfers in order, with many consumers in parallel. Which key fits?
        vi: >-
          Một ngân hàng phải xử lý các lệnh chuyển tiền của từng tài khoản theo đúng thứ tự, với nhiều consumer chạy
          song song. Nên chọn khóa nào?
      choices:
        - en: The transfer ID
          vi: ID của lệnh chuyển tiền
        - en: The time of the transfer
          vi: Thời điểm chuyển tiền
        - en: The account ID
          vi: ID của tài khoản
        - en: One constant key
          vi: Một khóa cố định
      answer: 3
      explanation:
        en: >-
          The account ID keeps each account in one partition, and spreads the accounts. A transfer ID or a time
          scatters an account's records. A constant key keeps the order, but gives all the work to one consumer.
        vi: >-
          ID tài khoản giữ mỗi tài khoản trong một partition và rải đều các tài khoản. ID lệnh hay thời điểm làm bản
          ghi của một tài khoản bị phân tán. Khóa cố định giữ được thứ tự nhưng dồn hết việc cho một consumer.
    - question:
        en: One customer's key has 60% of a topic's records, and its partition lags. What spreads that load?
        vi: >-
          Khóa của một khách hàng chiếm 60% số bản ghi của topic, và partition chứa nó bị trễ. Cách nào chia được tải
          này?
      choices:
        - en: A finer key, such as the order ID
          vi: Khóa chi tiết hơn, như ID đơn hàng
        - en: Twice as many partitions
          vi: Tăng gấp đôi số partition
        - en: More consumers in the group
          vi: Thêm consumer vào group
        - en: A higher replication factor
          vi: Tăng số replica
      answer: 1
      explanation:
        en: >-
          A key maps to one partition, and one member of the group reads it, however many you add. A finer key spreads
          the records, but they are then ordered only for that finer key.
        vi: >-
          Một khóa luôn vào một partition và chỉ một thành viên của group đọc nó, dù bạn thêm bao nhiêu đi nữa. Khóa
          chi tiết hơn sẽ rải bản ghi ra, nhưng khi đó thứ tự chỉ còn được giữ theo khóa mới.
    - question:
        en: >-
          A producer has five requests in flight, and retries the first. Which setting keeps the partition in order?
        vi: >-
          Một producer có năm yêu cầu đang chờ phản hồi và gửi lại yêu cầu đầu tiên. Thiết lập nào giữ đúng thứ tự
          trong partition?
      choices:
        - en: acks=all
          vi: acks=all
        - en: enable.idempotence=true
          vi: enable.idempotence=true
        - en: linger.ms=0
          vi: linger.ms=0
        - en: min.insync.replicas=2
          vi: min.insync.replicas=2
      answer: 2
      explanation:
        en: >-
          An idempotent producer numbers its batches, so the leader refuses one that is out of order and ignores a
          duplicate. It requires `acks=all`, but that setting alone does not stop a later batch from overtaking a
          retry.
        vi: >-
          Producer idempotent đánh số các batch, nên leader từ chối batch sai thứ tự và bỏ qua batch trùng. Nó cần
          `acks=all`, nhưng chỉ riêng thiết lập đó không ngăn được batch sau vượt lên trước batch gửi lại.

steps:
  - title:
      en: One key, one partition
      vi: Một khóa, một partition
    text:
      en: >-
        The topic `orders` has three **partitions**. Each is a log that keeps its records in the order in which they
        arrived.


        The producer chooses the partition: the hash of the record's **key**, modulo the number of partitions.
      vi: >-
        Topic `orders` có ba **partition**. Mỗi partition là một log giữ bản ghi theo đúng thứ tự đến.


        Producer chọn partition bằng cách lấy giá trị băm của **khóa** chia lấy dư cho số partition.
    task:
      en: Produce three records to `orders` with the key `alice` and the values `created`, `paid` and `shipped`.
      vi: Ghi vào `orders` ba bản ghi có khóa `alice` với các giá trị `created`, `paid` và `shipped`.
    hint:
      en: >-
        On **Topics**, double-click `orders` and click **Produce…**. Enter the key and a value, and click **Send**.
        Repeat that for each value.


        In a terminal: `echo created | ripariumctl produce orders --key alice`
      vi: >-
        Ở trang **Topic**, nhấp đúp `orders` rồi bấm **Ghi…**. Nhập khóa và giá trị, rồi bấm **Gửi**. Lặp lại với từng
        giá trị.


        Trong terminal: `echo created | ripariumctl produce orders --key alice`
    page: topics
    check:
      - shell: test "$(ripariumctl consume orders --key alice --format '%o\n' | wc -l)" -ge 3
    solution:
      - shell: printf '%s\n' created paid shipped | ripariumctl produce orders --key alice
    measure:
      - label:
          en: Partitions of alice's records
          vi: Partition của các bản ghi alice
        run: consume orders --key alice --max-messages 10 --format '%p '
      - label:
          en: Their offsets
          vi: Offset của chúng
        run: consume orders --key alice --max-messages 10 --format '%o '

  - title:
      en: Another key
      vi: Một khóa khác
    text:
      en: >-
        The broker gives each record a number, its **offset**. The records of `alice` got 0, 1 and 2. The key `carol`
        hashes to another partition.
      vi: >-
        Broker gán cho mỗi bản ghi một số gọi là **offset**. Các bản ghi của `alice` nhận 0, 1 và 2. Khóa `carol` được
        băm vào một partition khác.
    predict:
      question:
        en: Which offset will carol's first record get?
        vi: Bản ghi đầu tiên của carol sẽ nhận offset nào?
      choices:
        - en: "3, because the topic counts offsets"
          vi: "3, vì offset được đếm theo topic"
        - en: "0, because each partition counts them"
          vi: "0, vì offset được đếm theo partition"
        - en: "0, because each key counts them"
          vi: "0, vì offset được đếm theo khóa"
      answer: 2
      explanation:
        en: >-
          Each partition has its own offsets, which all of its keys share. There is no order between partitions, so a
          consumer may get carol's record before alice's.
        vi: >-
          Mỗi partition có dãy offset riêng, dùng chung cho mọi khóa trong đó. Giữa các partition không có thứ tự, nên
          consumer có thể nhận bản ghi của carol trước bản ghi của alice.
    task:
      en: Produce a record with the key `carol` to `orders`.
      vi: Ghi vào `orders` một bản ghi có khóa `carol`.
    hint:
      en: >-
        In the **Produce** panel, change the key and click **Send**.


        In a terminal: `echo created | ripariumctl produce orders --key carol`
      vi: >-
        Trong bảng **Ghi**, đổi khóa rồi bấm **Gửi**.


        Trong terminal: `echo created | ripariumctl produce orders --key carol`
    page: topics
    check:
      - {run: consume orders --key carol, until: $.key}
    solution:
      - {run: produce orders --key carol, input: created}
    measure:
      - label:
          en: Partition of carol's record
          vi: Partition của bản ghi carol
        run: consume orders --key carol
        show: $.partition
      - label:
          en: Its offset
          vi: Offset của nó
        run: consume orders --key carol
        show: $.offset

  - title:
      en: Add partitions
      vi: Thêm partition
    text:
      en: More partitions let more consumers work in parallel. You can add them while the topic is in use.
      vi: >-
        Càng nhiều partition thì càng nhiều consumer làm việc song song được. Bạn có thể thêm partition ngay khi topic
        đang được dùng.
    predict:
      question:
        en: What will happen to the existing records?
        vi: Điều gì sẽ xảy ra với các bản ghi hiện có?
      choices:
        - en: They stay where they are
          vi: Chúng ở nguyên chỗ cũ
        - en: They move to their key's new partition
          vi: Chúng chuyển sang partition mới của khóa
        - en: They are spread evenly
          vi: Chúng được rải đều ra
      answer: 1
      explanation:
        en: Kafka never moves a record to another partition. The new partitions start empty.
        vi: Kafka không bao giờ chuyển bản ghi sang partition khác. Các partition mới ban đầu đều trống.
    task:
      en: Increase `orders` to 6 partitions.
      vi: Tăng `orders` lên 6 partition.
    hint:
      en: >-
        Open `orders`, select its **Partitions** tab and click **Add partitions…**.


        In a terminal: `ripariumctl topic alter orders --partitions 6`
      vi: >-
        Mở `orders`, chọn thẻ **Partition** rồi bấm **Thêm partition…**.


        Trong terminal: `ripariumctl topic alter orders --partitions 6`
    page: topics
    check:
      - run: topic describe orders
        until: $[0].partitions >= 6
    solution:
      - run: topic alter orders --partitions 6
    measure:
      - label:
          en: Partitions of alice's records
          vi: Partition của các bản ghi alice
        run: consume orders --key alice --max-messages 10 --format '%p '
        until: success

  - title:
      en: The same key again
      vi: Vẫn khóa đó
    text:
      en: >-
        Alice's parcel has arrived. The application must see `delivered` after `shipped`, so it uses the same key as
        before.
      vi: >-
        Kiện hàng của Alice đã đến nơi. Ứng dụng phải thấy `delivered` sau `shipped`, nên nó dùng lại đúng khóa cũ.
    predict:
      question:
        en: Is that order still guaranteed?
        vi: Thứ tự đó có còn được bảo đảm không?
      choices:
        - en: Yes, brokers remember a key's partition
          vi: Có, broker nhớ partition của từng khóa
        - en: Yes, consumers sort by timestamp
          vi: Có, consumer sắp xếp theo dấu thời gian
        - en: No, the key may change its partition
          vi: Không, khóa có thể đổi partition
      answer: 3
      explanation:
        en: >-
          The hash is now taken modulo 6, so about half of all keys change their partition. A lagging group can
          process `delivered` before `shipped`. Create enough partitions at the start, or pause producers until the
          lag is zero before you add any.
        vi: >-
          Giá trị băm giờ được chia lấy dư cho 6, nên khoảng một nửa số khóa đổi partition. Một group đang trễ có thể
          xử lý `delivered` trước `shipped`. Hãy tạo đủ partition từ đầu, hoặc tạm dừng producer đến khi hết trễ rồi
          mới thêm.
    task:
      en: Produce a record to `orders` with the key `alice` and the value `delivered`.
      vi: Ghi vào `orders` một bản ghi có khóa `alice` và giá trị `delivered`.
    hint:
      en: >-
        Use the **Produce** panel, and do not choose a partition yourself.


        In a terminal: `echo delivered | ripariumctl produce orders --key alice`
      vi: >-
        Dùng bảng **Ghi** và đừng tự chọn partition.


        Trong terminal: `echo delivered | ripariumctl produce orders --key alice`
    page: topics
    check:
      - {run: consume orders --key alice --grep delivered, until: $.key}
    solution:
      - {run: produce orders --key alice, input: delivered}
    measure:
      - label:
          en: Partition of alice's first record
          vi: Partition của bản ghi alice đầu tiên
        run: consume orders --key alice
        show: $.partition
      - label:
          en: Partition of the new record
          vi: Partition của bản ghi mới
        run: consume orders --key alice --grep delivered
        show: $.partition

  - title:
      en: Fewer partitions need a new topic
      vi: Muốn bớt partition phải tạo topic mới
    text:
      en: >-
        An auditor wants all records in one order. Only a topic with a single partition guarantees that.


        Kinesis can merge shards, but Kafka cannot remove partitions. You create another topic and move the clients to
        it.
      vi: >-
        Kiểm toán viên muốn mọi bản ghi theo một thứ tự duy nhất. Chỉ topic có một partition mới bảo đảm được điều đó.


        Kinesis gộp được shard, còn Kafka không bớt được partition. Bạn phải tạo topic khác rồi chuyển client sang.
    task:
      en: Create the topic `ledger` with 1 partition. The lab then tries to shrink `orders`, to show you the error.
      vi: Tạo topic `ledger` có 1 partition. Sau đó bài thực hành sẽ thử thu nhỏ `orders` để bạn thấy lỗi.
    hint:
      en: >-
        On **Topics**, click **Create topic…**. If you chose too many partitions, delete the topic and create it
        again.


        In a terminal: `ripariumctl topic create ledger --partitions 1`
      vi: >-
        Ở trang **Topic**, bấm **Tạo topic…**. Nếu lỡ chọn quá nhiều partition, hãy xóa topic rồi tạo lại.


        Trong terminal: `ripariumctl topic create ledger --partitions 1`
    page: topics
    check:
      - run: topic describe ledger
        until: $[0].partitions == 1
    solution:
      - run: topic create ledger --partitions 1
    measure:
      - label:
          en: Shrinking orders to 1 partition
          vi: Thu nhỏ orders còn 1 partition
        run: topic alter orders --partitions 1
        fails: partition
