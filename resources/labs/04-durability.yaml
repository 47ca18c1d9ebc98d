version: 1
name: durability
preset: ha
broker_config:
  # The slow links of step 4 must not fence a broker.
  broker.session.timeout.ms: 2000
topics:
  - {name: payments, partitions: 1, replication_factor: 3, config: {min.insync.replicas: 2}}
  - {name: clicks, partitions: 1, replication_factor: 3, config: {min.insync.replicas: 2}}

lab:
  title:
    en: acks, ISR and an AZ outage
    vi: acks, ISR và sự cố mất một AZ
  summary:
    en: Break brokers and an availability zone, and count the acknowledged records that are lost.
    vi: Làm hỏng broker và cả một vùng sẵn sàng, rồi đếm số bản ghi đã xác nhận mà vẫn bị mất.
  minutes: 12
  files:
    count-lost.sh: |
      # Stops the producer $1, and prints how many of its acknowledged records the topic $2 lacks.
      # Each record has a unique header, so a duplicate counts once.
      ripariumctl load-generator stop "$1" || true
      ripariumctl consume "$2" --grep riparium-number --format '%h\n' > "$2.headers"
      ripariumctl load-generator list | while read -r name kind state acknowledged rest; do
        if [ "$name" = "$1" ]; then echo $((acknowledged - $(sort -u "$2.headers" | wc -l))); fi
      done
  questions:
    - question:
        en: >-
          A topic has three replicas in three AZs. If one AZ fails, writes must continue and no acknowledged record
          may be lost. Which settings do that?
        vi: >-
          Một topic có ba replica ở ba AZ. Khi một AZ hỏng, việc ghi phải tiếp tục và không được mất bản ghi nào đã
          xác nhận. Thiết lập nào đáp ứng được?
      choices:
        - en: acks=1, min.insync.replicas=2
          vi: acks=1, min.insync.replicas=2
        - en: acks=all, min.insync.replicas=1
          vi: acks=all, min.insync.replicas=1
        - en: acks=all, min.insync.replicas=2
          vi: acks=all, min.insync.replicas=2
        - en: acks=all, min.insync.replicas=3
          vi: acks=all, min.insync.replicas=3
      answer: 3
      explanation:
        en: >-
          Every acknowledged record is then in at least two AZs. With a minimum of 1, the ISR may have shrunk to the
          leader before it fails. With 3, any outage stops writes. With `acks=1`, the producer waits for no follower.
        vi: >-
          Khi đó mọi bản ghi đã xác nhận đều nằm ở ít nhất hai AZ. Với mức tối thiểu là 1, ISR có thể chỉ còn leader
          trước khi nó hỏng. Với 3, sự cố nào cũng làm ngừng ghi. Với `acks=1`, producer không chờ follower nào.
    - question:
        en: >-
          Three replicas are in sync, and min.insync.replicas is 2. How many must have a record before a write with
          acks=all is acknowledged?
        vi: >-
          Có ba replica đang đồng bộ và min.insync.replicas là 2. Bao nhiêu replica phải có bản ghi thì lần ghi với
          acks=all mới được xác nhận?
      choices:
        - en: All three
          vi: Cả ba
        - en: The leader and the faster follower
          vi: Leader và follower nhanh hơn
        - en: The leader, after a flush to disk
          vi: Chỉ leader, sau khi ghi xuống đĩa
      answer: 1
      explanation:
        en: >-
          The leader waits for the whole current ISR. The minimum only decides when it refuses writes. So one slow
          follower delays every write until it leaves the ISR.
        vi: >-
          Leader chờ toàn bộ ISR hiện tại. Mức tối thiểu chỉ quyết định khi nào nó từ chối ghi. Vì vậy một follower
          chậm làm chậm mọi lần ghi cho đến khi nó rời ISR.
    - question:
        en: >-
          All in-sync replicas are down, and an out-of-sync one is running. What does
          unclean.leader.election.enable=true do?
        vi: >-
          Mọi replica đồng bộ đều ngừng chạy, chỉ còn một replica chưa đồng bộ. unclean.leader.election.enable=true
          dẫn đến điều gì?
      choices:
        - en: The partition waits for the ISR
          vi: Partition chờ ISR quay lại
        - en: That replica serves only reads
          vi: Replica đó chỉ phục vụ đọc
        - en: It leads, and the logs are merged later
          vi: Nó làm leader, sau đó các log được gộp lại
        - en: It leads, and what it lacks is lost
          vi: Nó làm leader, phần nó thiếu bị mất
      answer: 4
      explanation:
        en: >-
          The setting prefers availability to durability, even for records written with `acks=all`. It is false by
          default in Apache Kafka, but true on MSK's Standard brokers without tiered storage.
        vi: >-
          Thiết lập này ưu tiên tính sẵn sàng hơn độ bền, kể cả với bản ghi dùng `acks=all`. Mặc định nó là false
          trong Apache Kafka, nhưng là true trên broker Standard của MSK khi không dùng lưu trữ phân tầng.

steps:
  - title:
      en: Lose a follower
      vi: Mất một follower
    text:
      en: >-
        The topic `payments` has a replica in each of three AZs. Broker 1 is the **leader**, and the others copy its
        log. The replicas that keep up are the **in-sync replicas** (ISR).


        The topic has `min.insync.replicas=2`, which is MSK's default for three AZs.
      vi: >-
        Topic `payments` có một replica ở mỗi AZ trong ba AZ. Broker 1 là **leader**, các broker còn lại chép log của
        nó. Những replica theo kịp tạo thành tập **replica đồng bộ** (ISR).


        Topic có `min.insync.replicas=2`, đúng như mặc định của MSK với ba AZ.
    setup:
      - run: reassign payments 0 1,2,3
      - run: reassign clicks 0 1,2,3
      - shell: ripariumctl elect-leaders; ripariumctl topic describe payments clicks -o json
        until: $[0].partition_details[0].leader == 1 && $[1].partition_details[0].leader == 1
    predict:
      question:
        en: Broker 3 is down. What happens to a write with acks=all?
        vi: Broker 3 ngừng chạy. Điều gì xảy ra với một lần ghi dùng acks=all?
      choices:
        - en: It waits until broker 3 is back
          vi: Nó chờ đến khi broker 3 quay lại
        - en: It succeeds
          vi: Nó thành công
        - en: It is refused
          vi: Nó bị từ chối
      answer: 2
      explanation:
        en: >-
          `acks=all` means all in-sync replicas. Broker 3 has left the ISR, and the other two still meet the minimum.
        vi: >-
          `acks=all` nghĩa là mọi replica đồng bộ. Broker 3 đã rời ISR, và hai replica còn lại vẫn đủ mức tối thiểu.
    task:
      en: Stop or kill broker 3.
      vi: Dừng hoặc giết broker 3.
    hint:
      en: >-
        On **Overview**, right-click broker 3 and choose **Stop gracefully**.


        In a terminal: `ripariumctl broker stop 3`
      vi: >-
        Ở trang **Tổng quan**, nhấp chuột phải vào broker 3 rồi chọn **Dừng êm**.


        Trong terminal: `ripariumctl broker stop 3`
    page: home
    check:
      - run: status
        until: $.brokers[2].state != "online" && $.partitions.at_min_isr >= 2
    solution:
      - run: broker stop 3
    measure:
      - label:
          en: Write with acks=all
          vi: Ghi với acks=all
        run: produce payments --acks all
        input: two replicas
      - label:
          en: ISR of payments
          vi: ISR của payments
        run: topic describe payments
        show: $[0].partition_details[0].isr

  - title:
      en: Fall below the minimum
      vi: Xuống dưới mức tối thiểu
    text:
      en: The partition is now **at min ISR**. It works, but one more failure leaves the leader alone.
      vi: >-
        Partition giờ đang **ở mức ISR tối thiểu**. Nó vẫn hoạt động, nhưng thêm một sự cố nữa là chỉ còn mình leader.
    predict:
      question:
        en: Which writes does the leader accept when it is alone?
        vi: Khi chỉ còn một mình, leader chấp nhận những lần ghi nào?
      choices:
        - en: Both acks=1 and acks=all
          vi: Cả acks=1 lẫn acks=all
        - en: Neither of them
          vi: Không loại nào
        - en: Those with acks=1, but not acks=all
          vi: Nhận acks=1, không nhận acks=all
      answer: 3
      explanation:
        en: >-
          The minimum protects only producers that use `acks=all`. They get `NOT_ENOUGH_REPLICAS`, and retry until
          their delivery timeout. The record with `acks=1` was acknowledged with a single copy.
        vi: >-
          Mức tối thiểu chỉ bảo vệ producer dùng `acks=all`. Chúng nhận lỗi `NOT_ENOUGH_REPLICAS` và thử lại cho đến
          khi hết thời hạn gửi. Bản ghi dùng `acks=1` được xác nhận dù chỉ có một bản duy nhất.
    task:
      en: Stop or kill broker 2 as well. Leave the controllers running.
      vi: Dừng hoặc giết cả broker 2. Hãy để các controller tiếp tục chạy.
    hint:
      en: >-
        Right-click broker 2 and choose **Stop gracefully**.


        In a terminal: `ripariumctl broker stop 2`
      vi: >-
        Nhấp chuột phải vào broker 2 rồi chọn **Dừng êm**.


        Trong terminal: `ripariumctl broker stop 2`
    page: home
    check:
      - run: status
        until: $.brokers_online == 1 && $.partitions.under_min_isr >= 2
    solution:
      - run: broker stop 2
    measure:
      - label:
          en: Write with acks=1
          vi: Ghi với acks=1
        run: produce payments --acks 1
        input: one replica
      - label:
          en: Write with acks=all
          vi: Ghi với acks=all
        shell: echo refused | timeout --foreground 1 ripariumctl produce payments || ripariumctl clients -o json
        in: $[*].health
        until: $.error == "NOT_ENOUGH_REPLICAS"
        show: $.error
        timeout: 20s

  - title:
      en: Recover
      vi: Phục hồi
    text:
      en: >-
        A broker that returns first fetches the records that it missed. It rejoins the ISR once it has caught up, and
        writes resume by themselves.
      vi: >-
        Broker quay lại sẽ lấy các bản ghi còn thiếu trước. Khi đã bắt kịp, nó vào lại ISR và việc ghi tự tiếp tục.
    task:
      en: Start both brokers again, and watch the ISR grow on **Partitions**.
      vi: Khởi động lại cả hai broker và xem ISR lớn dần ở trang **Partition**.
    hint:
      en: >-
        Choose **Faults → Undo all faults**.


        In a terminal: `ripariumctl heal`
      vi: >-
        Chọn **Sự cố → Hoàn tác mọi sự cố**.


        Trong terminal: `ripariumctl heal`
    page: partitions
    check:
      - run: status
        until: $.brokers_online >= 3 && $.partitions.healthy == $.partitions.total
    solution:
      - run: heal
    measure:
      - label:
          en: ISR of payments
          vi: ISR của payments
        run: topic describe payments
        show: $[0].partition_details[0].isr

  - title:
      en: Lose the leader's AZ
      vi: Mất AZ của leader
    text:
      en: >-
        Two producers now write to broker 1 in AZ a: `fast` to `clicks` with `acks=1`, and `safe` to `payments` with
        `acks=all`.


        Followers are always a little behind their leader. To make that visible, the lab delays the traffic from AZ a
        by 150 ms.
      vi: >-
        Giờ có hai producer ghi vào broker 1 ở AZ a: `fast` ghi vào `clicks` với `acks=1`, còn `safe` ghi vào
        `payments` với `acks=all`.


        Follower luôn chậm hơn leader một chút. Để bạn thấy rõ điều đó, bài thực hành làm trễ lưu lượng đi từ AZ a
        thêm 150 ms.
    setup:
      - shell: ripariumctl elect-leaders; ripariumctl topic describe payments clicks -o json
        until: $[0].partition_details[0].leader == 1 && $[1].partition_details[0].leader == 1
      - run: load-generator produce clicks --name fast --acks 1 --rate 50 --timeout 1h
      - run: load-generator produce payments --name safe --rate 50 --timeout 1h
      - run: link set a b --latency 150ms --one-way
      - run: link set a c --latency 150ms --one-way
      - run: load-generator list
        in: $[*]
        until: $.name == "fast" && $.acknowledged > 0
    predict:
      question:
        en: AZ a becomes unreachable. What happens to the two partitions?
        vi: Không còn kết nối được tới AZ a. Điều gì xảy ra với hai partition?
      choices:
        - en: An in-sync follower becomes the leader
          vi: Một follower đồng bộ trở thành leader
        - en: They are offline until the AZ is back
          vi: Chúng ngừng hoạt động đến khi AZ quay lại
        - en: They wait for an operator to fail over
          vi: Chúng chờ người vận hành chuyển đổi
      answer: 1
      explanation:
        en: >-
          Two of the three controllers remain, which is a majority. They fence broker 1 when its heartbeats stop, and
          elect leaders from the ISR. That takes 2 seconds in this lab, and 9 with Kafka's defaults.
        vi: >-
          Vẫn còn hai trong ba controller, tức là đa số. Khi không còn nhận heartbeat, chúng loại broker 1 và bầu
          leader từ ISR. Việc này mất 2 giây trong bài thực hành và 9 giây với mặc định của Kafka.
    task:
      en: Cut off AZ a.
      vi: Cắt rời AZ a.
    hint:
      en: >-
        On **Overview**, right-click AZ a and choose **Cut off**.


        In a terminal: `ripariumctl az cut a`
      vi: >-
        Ở trang **Tổng quan**, nhấp chuột phải vào AZ a rồi chọn **Cắt rời**.


        Trong terminal: `ripariumctl az cut a`
    page: home
    check:
      - run: status
        until: $.azs[0].cut && $.brokers[0].state != "online" && $.brokers[0].leaders == 0
    solution:
      - run: az cut a
    measure:
      - label:
          en: New leader of payments
          vi: Leader mới của payments
        run: status --partitions
        in: $.partition_details[*]
        until: $.topic == "payments" && $.leader > 1
        show: $.leader
        timeout: 20s

  - title:
      en: Count the losses
      vi: Đếm số bản ghi bị mất
    text:
      en: >-
        Broker 1 still has the last records that it received, which never reached a follower. It will return as a
        follower of the new leaders.
      vi: >-
        Broker 1 vẫn giữ những bản ghi cuối cùng nó nhận được mà chưa follower nào kịp chép. Nó sẽ quay lại làm
        follower của các leader mới.
    predict:
      question:
        en: Which producer will have lost acknowledged records?
        vi: Producer nào sẽ bị mất bản ghi đã được xác nhận?
      choices:
        - en: Neither, broker 1 hands them over
          vi: Không bên nào, broker 1 sẽ chuyển chúng sang
        - en: Only the one with acks=1
          vi: Chỉ bên dùng acks=1
        - en: Both of them
          vi: Cả hai
      answer: 2
      explanation:
        en: >-
          Broker 1 truncates its log to match the new leader. With `acks=1` those records were already acknowledged,
          so they vanish without an error. With `acks=all` they were not, so the producer sent them again.
        vi: >-
          Broker 1 cắt bớt log cho khớp với leader mới. Với `acks=1`, các bản ghi đó đã được xác nhận nên chúng biến
          mất mà không có lỗi nào. Với `acks=all`, chúng chưa được xác nhận nên producer đã gửi lại.
    task:
      en: Reconnect AZ a. The lab then compares the acknowledgements with the topics.
      vi: Nối lại AZ a. Sau đó bài thực hành sẽ đối chiếu các xác nhận với dữ liệu trong topic.
    hint:
      en: >-
        Choose **Faults → Undo all faults**. **Timeline** then shows the truncation.


        In a terminal: `ripariumctl heal`
      vi: >-
        Chọn **Sự cố → Hoàn tác mọi sự cố**. **Dòng thời gian** sẽ cho thấy log bị cắt bớt.


        Trong terminal: `ripariumctl heal`
    page: home
    check:
      - run: status
        until: $.brokers_online >= 3 && $.partitions.healthy == $.partitions.total
    solution:
      - run: heal
    measure:
      - label:
          en: Records lost with acks=1
          vi: Số bản ghi mất với acks=1
        shell: sh -e count-lost.sh fast clicks
      - label:
          en: Records lost with acks=all
          vi: Số bản ghi mất với acks=all
        shell: sh -e count-lost.sh safe payments
