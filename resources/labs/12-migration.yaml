version: 1
name: migration
preset: ha

lab:
  title:
    en: Migrate with offsets
    vi: Di chuyển cùng offset
  summary:
    en: Move a topic and its consumer group to a new cluster, without skipping or repeating an order.
    vi: Chuyển một topic và consumer group của nó sang cluster mới mà không bỏ sót hay lặp lại đơn hàng nào.
  minutes: 10
  aws: true
  questions:
    - question:
        en: >-
          You need a standby copy of an MSK cluster in another Region, with group offsets and the least operational
          work. What do you use?
        vi: >-
          Bạn cần bản dự phòng của một cluster MSK ở Region khác, có cả offset của group và tốn ít công vận hành nhất. Bạn
          dùng gì?
      choices:
        - en: MirrorMaker 2 on EC2
          vi: MirrorMaker 2 trên EC2
        - en: A higher replication factor
          vi: Tăng số replica
        - en: MSK Replicator
          vi: MSK Replicator
        - en: Tiered storage
          vi: Lưu trữ phân tầng
      answer: 3
      explanation:
        en: >-
          MSK Replicator is a managed service that copies records, topic configs and group offsets. MirrorMaker 2 does
          so too, but you run it. Replicas and tiered storage belong to one cluster in one Region.
        vi: >-
          MSK Replicator là dịch vụ được quản lý, chép bản ghi, cấu hình topic và offset của group. MirrorMaker 2 cũng
          làm được, nhưng bạn phải tự vận hành. Replica và lưu trữ phân tầng chỉ thuộc một cluster trong một Region.
    - question:
        en: A group moves to the new cluster without its offsets. It has `auto.offset.reset=latest`. What happens?
        vi: Một group chuyển sang cluster mới mà không có offset. Nó dùng `auto.offset.reset=latest`. Điều gì xảy ra?
      choices:
        - en: It silently skips its unread records
          vi: Nó lặng lẽ bỏ qua các bản ghi chưa đọc
        - en: It reads the whole topic again
          vi: Nó đọc lại toàn bộ topic
        - en: It fails with an error
          vi: Nó dừng và báo lỗi
      answer: 1
      explanation:
        en: >-
          Without a committed offset, `latest` starts at the end, and it is the default. `earliest` repeats everything.
          `none` fails, which is the safest choice during a migration.
        vi: >-
          Khi chưa có offset đã commit, `latest` bắt đầu từ cuối, và đây là giá trị mặc định. `earliest` đọc lại tất cả.
          `none` báo lỗi, nên là lựa chọn an toàn nhất khi di chuyển.
    - question:
        en: The source Region fails while MSK Replicator is running. What must consumers on the target expect?
        vi: Region nguồn gặp sự cố khi MSK Replicator đang chạy. Consumer ở cluster đích phải lường trước điều gì?
      choices:
        - en: Every record exactly once
          vi: Mỗi bản ghi đến đúng một lần
        - en: Some records repeat, and the newest may be missing
          vi: Một số bản ghi bị lặp, và các bản ghi mới nhất có thể thiếu
        - en: Nothing is missing if producers used acks=all
          vi: Không thiếu gì nếu producer dùng acks=all
      answer: 2
      explanation:
        en: >-
          Replication between clusters is asynchronous and at least once, and offsets are synced at intervals.
          `acks=all` waits only for the source's replicas. Make consumers idempotent, and watch `MessageLag`.
        vi: >-
          Việc sao chép giữa các cluster là bất đồng bộ và ít nhất một lần, còn offset được đồng bộ theo chu kỳ. `acks=all`
          chỉ chờ các replica của cluster nguồn. Hãy viết consumer idempotent và theo dõi `MessageLag`.

steps:
  - title:
      en: Prepare the target
      vi: Chuẩn bị cluster đích
    text:
      en: >-
        Your shop runs on one old broker, and must move to this cluster with three AZs. In the lab's terminal, they are
        `./old` and `./new`. The window shows the new one.


        The old topic `orders` has one partition and one replica. Keep the partition count, so that keys stay in their
        partitions, but add replicas.
      vi: >-
        Cửa hàng của bạn chạy trên một broker cũ và phải chuyển sang cluster ba AZ này. Trong terminal của bài, hai cluster là
        `./old` và `./new`. Cửa sổ hiển thị cluster mới.


        Topic `orders` cũ có một partition và một replica. Hãy giữ nguyên số partition để khóa không đổi partition,
        nhưng tăng số replica.
    setup:
      # TMPDIR puts the old cluster into the lab's folder, so that both are deleted together.
      - background: >-
          exec env TMPDIR="$PWD" ripariumctl run --preset single --topic orders:1 --
          sh -c 'ln -s "$RIPARIUM_DATA_DIR" old; exec sleep infinity'
      - {shell: test -e old, until: success}
      - shell: |
          ln -s "$RIPARIUM_DATA_DIR" new
          seq -f order-%g 0 99 | ripariumctl produce orders -d ./old
          ripariumctl consume orders --group billing -n 70 -d ./old
          ripariumctl topic delete-records orders -p 0 --offset 40 --yes -d ./old
    task:
      en: >-
        Click **Create topic…**. Create `orders` with 1 partition and a replication factor of 3, and leave it empty.
      vi: Bấm **Tạo topic…**. Tạo `orders` với 1 partition, số replica là 3, và để trống topic.
    hint:
      en: >-
        If you chose other numbers, delete the topic and create it again. In a terminal:


        `ripariumctl topic create orders -p 1 -r 3`
      vi: >-
        Nếu đã chọn số khác, hãy xóa topic rồi tạo lại. Trong terminal:


        `ripariumctl topic create orders -p 1 -r 3`
    page: topics
    check:
      - {run: topic list, in: '$[*]', until: '$.name == "orders" && $.partitions == 1 && $.replicas == 3'}
    solution:
      - run: topic create orders -p 1 -r 3

  - title:
      en: Copy the history
      vi: Chép dữ liệu cũ
    text:
      en: >-
        Copy most of the data while the shop is still open. On AWS, MSK Replicator or MirrorMaker 2 does this job.


        The oldest 40 orders have been deleted. The old topic now holds `order-40` to `order-99`, at the offsets 40 to
        99.


        To get the lab's terminal from the window, click **Copy terminal setup** and paste it into any terminal.
      vi: >-
        Hãy chép phần lớn dữ liệu khi cửa hàng vẫn đang chạy. Trên AWS, việc này do MSK Replicator hoặc MirrorMaker 2
        làm.


        40 đơn cũ nhất đã bị xóa. Topic cũ hiện có `order-40` đến `order-99`, ở các offset 40 đến 99.


        Để có terminal của bài từ cửa sổ, bấm **Chép lệnh cho terminal** rồi dán vào một terminal bất kỳ.
    predict:
      question:
        en: Which offset will `order-40` have on the new cluster?
        vi: '`order-40` sẽ có offset nào trên cluster mới?'
      choices:
        - en: '0'
          vi: '0'
        - en: '40'
          vi: '40'
        - en: '100'
          vi: '100'
      answer: 1
      explanation:
        en: >-
          A copier is an ordinary producer, and the new leader numbers records from 0. Retention, compaction and
          transaction markers all make offsets differ between clusters.
        vi: >-
          Công cụ sao chép chỉ là một producer bình thường, và leader mới đánh số bản ghi từ 0. Việc xóa dữ liệu hết
          hạn, thu gọn và các dấu giao dịch đều làm offset của hai cluster lệch nhau.
    task:
      en: >-
        Copy the topic in the lab's terminal:


        `ripariumctl copy --from ./old --to ./new --topic orders`
      vi: >-
        Chép topic trong terminal của bài:


        `ripariumctl copy --from ./old --to ./new --topic orders`
    hint:
      en: >-
        The copy refuses a topic that has other records. If you wrote some, delete the new topic and create it again.
      vi: Lệnh chép từ chối topic đã có bản ghi khác. Nếu bạn đã ghi vào đó, hãy xóa topic mới rồi tạo lại.
    page: topics
    check:
      - {run: consume orders, until: '$.value == "order-99"'}
    solution:
      - shell: ripariumctl copy --from ./old --to ./new --topic orders
    measure:
      - label:
          en: First record on the old cluster
          vi: Bản ghi đầu tiên trên cluster cũ
        shell: ripariumctl consume orders -n 1 --format '%s, offset %o' -d ./old
      - label:
          en: First record on the new cluster
          vi: Bản ghi đầu tiên trên cluster mới
        run: consume orders -n 1 --format '%s, offset %o'

  - title:
      en: Translate the offsets
      vi: Chuyển đổi offset
    text:
      en: >-
        Meanwhile, 20 more orders have arrived. For the **cutover**, the shop has now stopped its producers and
        consumers. The group `billing` has committed offset 90, so its next record is `order-90`.
      vi: >-
        Trong lúc đó đã có thêm 20 đơn hàng. Để **chuyển hẳn sang cluster mới** (cutover), cửa hàng vừa dừng các producer và
        consumer. Group `billing` đã commit offset 90, nên bản ghi kế tiếp của nó là `order-90`.
    setup:
      - shell: |
          seq -f order-%g 100 119 | ripariumctl produce orders -d ./old
          ripariumctl group reset billing --to-offset 90 --yes -d ./old
    predict:
      question:
        en: Which offset must `billing` have on the new cluster?
        vi: '`billing` phải có offset nào trên cluster mới?'
      choices:
        - en: '90'
          vi: '90'
        - en: '80'
          vi: '80'
        - en: '50'
          vi: '50'
      answer: 3
      explanation:
        en: >-
          Every record has moved down by 40, so `order-90` is at 50. The new log ends at 80. An untranslated 90 would be
          out of range, and a consumer with the default settings would skip 30 orders.
        vi: >-
          Mọi bản ghi đều lùi 40 offset, nên `order-90` nằm ở 50. Log mới kết thúc ở 80. Nếu giữ nguyên số 90, offset sẽ
          nằm ngoài phạm vi và consumer dùng cấu hình mặc định sẽ bỏ sót 30 đơn.
    task:
      en: Run the copy again, and add `--groups`. It copies only what is new, and then the group's position.
      vi: Chạy lại lệnh chép và thêm `--groups`. Lệnh chỉ chép phần mới, rồi chép vị trí của group.
    hint:
      en: >-
        The group must have no members on the new cluster yet.


        `ripariumctl copy --from ./old --to ./new --topic orders --groups`
      vi: >-
        Group chưa được có thành viên nào trên cluster mới.


        `ripariumctl copy --from ./old --to ./new --topic orders --groups`
    page: groups
    check:
      - {run: group describe billing, in: '$[0].partitions[*]', until: '$.committed >= 50 && $.end >= 80'}
    solution:
      - shell: ripariumctl copy --from ./old --to ./new --topic orders --groups
    measure:
      - label:
          en: Committed offset on the new cluster
          vi: Offset đã commit trên cluster mới
        run: group describe billing
        show: $[0].partitions[0].committed
      - label:
          en: The record at offset 50
          vi: Bản ghi ở offset 50
        run: consume orders --offset 50 -n 1
      - label:
          en: Lag on the old cluster
          vi: Độ trễ trên cluster cũ
        shell: ripariumctl group describe billing -o json -d ./old
        show: $[0].lag
      - label:
          en: Lag on the new cluster
          vi: Độ trễ trên cluster mới
        run: group describe billing
        show: $[0].lag

  - title:
      en: Move the consumers
      vi: Chuyển các consumer
    text:
      en: >-
        The lag is the same on both clusters, so nothing will be skipped or repeated. The consumers keep their code and
        their `group.id`. They need only the new bootstrap servers and credentials.
      vi: >-
        Độ trễ trên hai cluster bằng nhau, nên sẽ không có gì bị sót hay lặp. Các consumer giữ nguyên mã và `group.id`.
        Chúng chỉ cần bootstrap server và thông tin đăng nhập mới.
    task:
      en: Click **Start consumers…**, and read `orders` as the group `billing`. It should get exactly 30 records.
      vi: Bấm **Khởi động consumer…** và đọc `orders` bằng group `billing`. Group sẽ nhận đúng 30 bản ghi.
    hint:
      en: >-
        In a terminal, you can see that it starts with `order-90`:


        `ripariumctl consume orders --group billing -n 30`
      vi: >-
        Trong terminal, bạn sẽ thấy nó bắt đầu từ `order-90`:


        `ripariumctl consume orders --group billing -n 30`
    page: applications
    check:
      - {run: group describe billing, until: '$[0].partitions[0].committed >= 80'}
    solution:
      - run: load-generator consume orders --name billing --group billing
    measure:
      - label:
          en: Lag on the new cluster
          vi: Độ trễ trên cluster mới
        run: group describe billing
        show: $[0].lag

  - title:
      en: Move the producers
      vi: Chuyển các producer
    text:
      en: >-
        Producers move after the last copy. Otherwise a new order could land before an older one that has not been
        copied yet.
      vi: >-
        Producer được chuyển sau lần chép cuối. Nếu không, một đơn mới có thể nằm trước một đơn cũ hơn chưa kịp chép
        sang.
    predict:
      question:
        en: After that, can you roll back by just restoring the old addresses?
        vi: Sau đó, bạn có thể quay lui chỉ bằng cách dùng lại các địa chỉ cũ không?
      choices:
        - en: Yes, both clusters have the same data
          vi: Có, hai cluster có cùng dữ liệu
        - en: No, the old records and offsets are out of date
          vi: Không, bản ghi và offset của cluster cũ đã lỗi thời
      answer: 2
      explanation:
        en: >-
          The copy went one way. The old cluster lacks the new order, and `billing` would charge 30 orders again there.
          A rollback needs replication in the other direction, so plan it before the cutover.
        vi: >-
          Việc chép chỉ đi một chiều. Cluster cũ thiếu đơn mới, và ở đó `billing` sẽ tính tiền lại 30 đơn. Muốn quay lui thì
          phải sao chép theo chiều ngược lại, nên hãy chuẩn bị trước khi chuyển.
    task:
      en: Open `orders`, click **Produce…**, and send the value `order-120`.
      vi: Mở `orders`, bấm **Ghi…** và gửi giá trị `order-120`.
    hint:
      en: >-
        Commands without `-d` use the new cluster:


        `echo order-120 | ripariumctl produce orders`
      vi: >-
        Lệnh không có `-d` sẽ dùng cluster mới:


        `echo order-120 | ripariumctl produce orders`
    page: topics
    check:
      - {run: topic describe orders, until: '$[0].partition_details[0].end_offset > 80'}
    solution:
      - shell: echo order-120 | ripariumctl produce orders
    measure:
      - label:
          en: Last record on the new cluster
          vi: Bản ghi cuối trên cluster mới
        run: consume orders --tail 1
      - label:
          en: Last record on the old cluster
          vi: Bản ghi cuối trên cluster cũ
        shell: ripariumctl consume orders --tail 1 -d ./old
