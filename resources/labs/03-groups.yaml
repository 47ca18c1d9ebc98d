version: 1
name: groups
preset: ha
topics:
  - {name: orders, partitions: 3, replication_factor: 3}

lab:
  title:
    en: Consumer groups, lag and replay
    vi: Consumer group, độ trễ và đọc lại
  summary:
    en: Work off a backlog, find the limit of scaling out, and read a topic again.
    vi: Xử lý hết phần tồn đọng, tìm giới hạn khi thêm consumer và đọc lại một topic.
  minutes: 10
  questions:
    - question:
        en: Billing and shipping must each get every order. How do you configure their consumers?
        vi: >-
          Dịch vụ thanh toán và dịch vụ giao hàng đều phải nhận mọi đơn hàng. Bạn cấu hình consumer của chúng thế nào?
      choices:
        - en: One group.id, and a client.id for each
          vi: Chung group.id, mỗi bên một client.id
        - en: A group.id for each service
          vi: Mỗi dịch vụ một group.id
        - en: One group.id, and twice the partitions
          vi: Chung group.id, gấp đôi số partition
        - en: A replica for each service
          vi: Mỗi dịch vụ một replica
      answer: 2
      explanation:
        en: >-
          The members of one group divide the records. Separate groups each read all records, and have their own
          offsets. `client.id` only names a client in logs, metrics and quotas.
        vi: >-
          Các thành viên trong một group chia nhau bản ghi. Các group khác nhau thì đều đọc toàn bộ và có offset
          riêng. `client.id` chỉ là tên của client trong log, chỉ số và quota.
    - question:
        en: >-
          A group's committed offset is 100. Its consumer processes up to offset 149, and crashes before it commits.
          With auto.offset.reset=latest, where does its replacement start?
        vi: >-
          Offset đã commit của group là 100. Consumer xử lý đến offset 149 rồi sập trước khi commit. Với
          auto.offset.reset=latest, consumer thay thế bắt đầu từ đâu?
      choices:
        - en: At the end of the partition
          vi: Từ cuối partition
        - en: At offset 150
          vi: Từ offset 150
        - en: At offset 101
          vi: Từ offset 101
        - en: At offset 100
          vi: Từ offset 100
      answer: 4
      explanation:
        en: >-
          The committed offset is the next one to read, so 50 records are processed twice. That is at-least-once
          delivery. `auto.offset.reset` applies only if the committed offset is missing or out of range.
        vi: >-
          Offset đã commit là offset sẽ đọc tiếp theo, nên 50 bản ghi bị xử lý hai lần. Đó là kiểu giao ít nhất một
          lần. `auto.offset.reset` chỉ có tác dụng khi chưa có offset đã commit hoặc offset đó nằm ngoài log.
    - question:
        en: >-
          A Java consumer with default settings needs 8 minutes for each batch. Its group keeps rebalancing. What
          helps?
        vi: >-
          Một consumer Java dùng cấu hình mặc định cần 8 phút cho mỗi batch. Group của nó liên tục cân bằng lại. Cách
          nào khắc phục được?
      choices:
        - en: Lower max.poll.records
          vi: Giảm max.poll.records
        - en: Raise session.timeout.ms
          vi: Tăng session.timeout.ms
        - en: Lower heartbeat.interval.ms
          vi: Giảm heartbeat.interval.ms
        - en: Add brokers
          vi: Thêm broker
      answer: 1
      explanation:
        en: >-
          A consumer leaves its group if it does not poll within `max.poll.interval.ms`, which is 5 minutes. Take
          smaller batches, or raise that limit. Heartbeats come from a background thread, so the session is not the
          problem.
        vi: >-
          Consumer rời group nếu không poll trong vòng `max.poll.interval.ms`, tức 5 phút. Hãy lấy batch nhỏ hơn hoặc
          tăng giới hạn đó. Heartbeat do một luồng nền gửi, nên vấn đề không nằm ở phiên.

steps:
  - title:
      en: Work off a backlog
      vi: Xử lý phần tồn đọng
    text:
      en: >-
        300 records wait in the three partitions of `orders`.


        A **consumer group** saves its position in each partition by committing an offset. Its **lag** is the number
        of records after those offsets.
      vi: >-
        Có 300 bản ghi đang chờ trong ba partition của `orders`.


        **Consumer group** lưu vị trí của mình trong từng partition bằng cách commit offset. **Độ trễ** (lag) là số
        bản ghi nằm sau các offset đó.
    setup:
      - shell: seq -f 'order-%g:created' 300 | ripariumctl produce orders --key-separator ':'
    task:
      en: Start one consumer of `orders` in the group `billing`, and wait until its lag is 0.
      vi: Khởi động một consumer đọc `orders` trong group `billing`, rồi chờ độ trễ về 0.
    hint:
      en: >-
        On **Clients → Load generators**, click **Start consumers…** and enter the group. The first commit can take a
        few seconds.


        In a terminal: `ripariumctl load-generator consume orders --group billing`
      vi: >-
        Ở trang **Client → Bộ tạo tải**, bấm **Khởi động consumer…** rồi nhập tên group. Lần commit đầu có thể mất
        vài giây.


        Trong terminal: `ripariumctl load-generator consume orders --group billing`
    page: applications
    check:
      - run: group describe billing
        until: $[0].lag == 0 && $[0].members[0]
    solution:
      - run: load-generator consume orders --group billing
    measure:
      - label:
          en: Lag of billing
          vi: Độ trễ của billing
        run: group describe billing
        show: $[0].lag
      - label:
          en: Records still in the topic
          vi: Số bản ghi vẫn còn trong topic
        shell: ripariumctl consume orders --format '%o\n' | wc -l

  - title:
      en: Scale out
      vi: Thêm consumer
    text:
      en: "When a member joins or leaves, the group **rebalances**: it divides the work among its members again."
      vi: >-
        Khi có thành viên vào hoặc rời đi, group sẽ **cân bằng lại** (rebalance), tức là chia lại việc cho các thành
        viên.
    predict:
      question:
        en: How will four members share three partitions?
        vi: Bốn thành viên sẽ chia nhau ba partition thế nào?
      choices:
        - en: Each gets a quarter of the records
          vi: Mỗi thành viên nhận một phần tư số bản ghi
        - en: The fourth member cannot join
          vi: Thành viên thứ tư không vào được
        - en: Three read, and one is idle
          vi: Ba thành viên đọc, một thành viên rảnh
      answer: 3
      explanation:
        en: >-
          A partition belongs to one member of a consumer group, which keeps its records in order. So the partition
          count limits the parallelism. An idle member can take over when another fails.
        vi: >-
          Mỗi partition chỉ thuộc về một thành viên của consumer group, nhờ vậy bản ghi giữ đúng thứ tự. Do đó số
          partition là giới hạn của mức song song. Thành viên rảnh có thể thế chỗ khi thành viên khác hỏng.
    task:
      en: Start more consumers of `orders`, until `billing` has four members.
      vi: Khởi động thêm consumer đọc `orders` cho đến khi `billing` có bốn thành viên.
    hint:
      en: >-
        Click **Start consumers…** again, with the same group. Then open `billing` on **Consumer groups** to see the
        assignment.


        In a terminal: `ripariumctl load-generator consume orders --group billing --count 3`
      vi: >-
        Bấm lại **Khởi động consumer…** với cùng group. Sau đó mở `billing` ở trang **Consumer group** để xem phân
        công.


        Trong terminal: `ripariumctl load-generator consume orders --group billing --count 3`
    page: applications
    check:
      - run: group list
        in: $[*]
        until: $.group == "billing" && $.members >= 4 && $.state == "Stable"
    solution:
      - run: load-generator consume orders --group billing --count 3
    measure:
      - label:
          en: Members
          vi: Số thành viên
        run: group list
        in: $[*]
        until: $.group == "billing"
        show: $.members
      - label:
          en: Readers of partitions 0, 1 and 2
          vi: Thành viên đọc partition 0, 1 và 2
        shell: ripariumctl group describe billing | tail -n +3 | tr -s ' ' | cut -d ' ' -f 6 | paste -s -d ' '

  - title:
      en: The application goes down
      vi: Ứng dụng ngừng chạy
    text:
      en: Producers do not know who reads their records. They keep writing while the consumers are down.
      vi: Producer không biết ai đọc bản ghi của mình. Chúng vẫn tiếp tục ghi khi các consumer ngừng chạy.
    predict:
      question:
        en: All members stop, and a new record arrives. What is the group's lag?
        vi: Mọi thành viên đều dừng, rồi một bản ghi mới đến. Độ trễ của group là bao nhiêu?
      choices:
        - en: Only the new record
          vi: Chỉ gồm bản ghi mới
        - en: The whole topic, as the offsets are lost
          vi: Cả topic, vì offset đã mất
        - en: Zero, as nobody is subscribed
          vi: Bằng 0, vì không còn ai đăng ký
      answer: 1
      explanation:
        en: >-
          The brokers keep the offsets in `__consumer_offsets`. By default they expire 7 days after the last member
          has left. Until then, the group resumes where it stopped.
        vi: >-
          Broker giữ offset trong `__consumer_offsets`. Theo mặc định, chúng hết hạn 7 ngày sau khi thành viên cuối
          cùng rời đi. Trước lúc đó, group sẽ đọc tiếp từ chỗ đã dừng.
    task:
      en: Stop all consumers of `billing`. Then produce one record to `orders`.
      vi: Dừng mọi consumer của `billing`. Sau đó ghi một bản ghi vào `orders`.
    hint:
      en: >-
        Right-click each consumer and choose **Stop**. A killed one stays a member until its session times out.
        Ctrl+Shift+P opens **Produce**.


        In a terminal: `ripariumctl load-generator stop NAME`
      vi: >-
        Nhấp chuột phải vào từng consumer rồi chọn **Dừng**. Consumer bị giết vẫn là thành viên cho đến khi hết hạn
        phiên. Ctrl+Shift+P mở bảng **Ghi**.


        Trong terminal: `ripariumctl load-generator stop NAME`
    page: applications
    check:
      - run: group describe billing
        until: $[0].state == "Empty" && $[0].lag > 0
    solution:
      - shell: |
          ripariumctl load-generator list | while read -r name kind rest; do
            if [ "$kind" = consumer ]; then ripariumctl load-generator stop "$name" || true; fi
          done
      - {run: produce orders --key order-301, input: created}
    measure:
      - label:
          en: Lag of billing
          vi: Độ trễ của billing
        run: group describe billing
        show: $[0].lag

  - title:
      en: Reset the offsets
      vi: Đặt lại offset
    text:
      en: >-
        Billing had a bug, and all invoices must be computed again. Reading does not delete records, so you only move
        the group's offsets back.


        Kafka allows that only while the group has no members.
      vi: >-
        Ứng dụng thanh toán có lỗi và mọi hóa đơn phải được tính lại. Việc đọc không xóa bản ghi, nên bạn chỉ cần lùi
        offset của group.


        Kafka chỉ cho phép điều này khi group không có thành viên.
    task:
      en: Reset the offsets of `billing` to the earliest record of every partition.
      vi: Đặt lại offset của `billing` về bản ghi sớm nhất của mọi partition.
    hint:
      en: >-
        On **Consumer groups**, double-click `billing`, click **Reset offsets…** and choose **Earliest**.


        In a terminal: `ripariumctl group reset billing --to-earliest`
      vi: >-
        Ở trang **Consumer group**, nhấp đúp `billing`, bấm **Đặt lại offset…** rồi chọn **Sớm nhất**.


        Trong terminal: `ripariumctl group reset billing --to-earliest`
    page: groups
    check:
      - run: group describe billing
        until: $[0].lag > 0 && !($[0].partitions[*].committed > 0)
    solution:
      - run: group reset billing --to-earliest --yes
    measure:
      - label:
          en: Lag of billing
          vi: Độ trễ của billing
        run: group describe billing
        show: $[0].lag

  - title:
      en: Replay
      vi: Đọc lại
    text:
      en: >-
        The next member gets every record a second time. Other groups are not affected.


        A replay is safe only if processing is **idempotent**: billing must replace an invoice, and not send another
        one.
      vi: >-
        Thành viên tiếp theo sẽ nhận lại mọi bản ghi. Các group khác không bị ảnh hưởng.


        Đọc lại chỉ an toàn khi việc xử lý có tính **idempotent**: ứng dụng phải thay hóa đơn cũ chứ không gửi thêm
        hóa đơn mới.
    task:
      en: Consume `orders` in the group `billing` until the lag is 0 again.
      vi: Đọc `orders` trong group `billing` cho đến khi độ trễ lại về 0.
    hint:
      en: >-
        Right-click a stopped consumer and choose **Start again**.


        In a terminal: `ripariumctl load-generator consume orders --group billing`
      vi: >-
        Nhấp chuột phải vào một consumer đã dừng rồi chọn **Khởi động lại**.


        Trong terminal: `ripariumctl load-generator consume orders --group billing`
    page: applications
    check:
      - run: group describe billing
        until: $[0].lag == 0
    solution:
      - run: load-generator consume orders --group billing
    measure:
      - label:
          en: Lag of billing
          vi: Độ trễ của billing
        run: group describe billing
        show: $[0].lag
