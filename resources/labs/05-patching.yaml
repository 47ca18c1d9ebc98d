version: 1
name: patching
preset: ha
broker_config:
  # Otherwise the controller would do the task of step 2.
  auto.leader.rebalance.enable: false
topics:
  - {name: orders, partitions: 6, replication_factor: 3}
  - {name: legacy, partitions: 1, replication_factor: 1, config: {min.insync.replicas: 1}}
load:
  - {produce: orders, name: shop, rate: 20}

lab:
  title:
    en: Patching and scaling out
    vi: Vá lỗi và mở rộng cluster
  summary:
    en: Restart every broker under load, add brokers, and move partitions to them.
    vi: Khởi động lại từng broker khi đang có tải, thêm broker rồi chuyển partition sang đó.
  minutes: 12
  questions:
    - question:
        en: >-
          During each MSK maintenance, producers get NOT_ENOUGH_REPLICAS for minutes. The topic has three replicas.
          What is the likely cause?
        vi: >-
          Mỗi lần MSK bảo trì, producer nhận lỗi NOT_ENOUGH_REPLICAS trong nhiều phút. Topic có ba replica. Nguyên
          nhân nhiều khả năng là gì?
      choices:
        - en: The producers use acks=1
          vi: Producer dùng acks=1
        - en: min.insync.replicas is 3
          vi: min.insync.replicas bằng 3
        - en: There is one bootstrap address
          vi: Chỉ có một địa chỉ bootstrap
        - en: Unclean leader election is off
          vi: Unclean leader election đang tắt
      answer: 2
      explanation:
        en: >-
          While one broker restarts, only two replicas are in sync. Keep the minimum below the replication factor. A
          single bootstrap address is a risk too, but it causes connection errors when a client starts.
        vi: >-
          Khi một broker khởi động lại, chỉ còn hai replica đồng bộ. Hãy đặt mức tối thiểu thấp hơn số replica. Chỉ
          dùng một địa chỉ bootstrap cũng rủi ro, nhưng nó gây lỗi kết nối lúc client khởi động.
    - question:
        en: An MSK cluster has 6 Standard brokers in 3 AZs. What is the next larger broker count?
        vi: Một cluster MSK có 6 broker Standard ở 3 AZ. Số broker hợp lệ kế tiếp là bao nhiêu?
      choices:
        - en: "7 brokers"
          vi: "7 broker"
        - en: "8 brokers"
          vi: "8 broker"
        - en: "9 brokers"
          vi: "9 broker"
        - en: "12 brokers"
          vi: "12 broker"
      answer: 3
      explanation:
        en: The count must be a multiple of the number of AZs, so that each AZ has the same number of brokers.
        vi: Số broker phải là bội của số AZ, để AZ nào cũng có số broker bằng nhau.
    - question:
        en: All Standard brokers of a cluster are at 65% CPU. What relieves them without moving partitions?
        vi: >-
          Mọi broker Standard của một cluster đều dùng 65% CPU. Cách nào giảm tải cho chúng mà không phải chuyển
          partition?
      choices:
        - en: A larger broker size
          vi: Dùng cỡ broker lớn hơn
        - en: Three more brokers
          vi: Thêm ba broker
        - en: Storage auto scaling
          vi: Tự động tăng dung lượng
        - en: A higher replication factor
          vi: Tăng số replica
      answer: 1
      explanation:
        en: >-
          MSK changes the size in a rolling restart, and the brokers keep their data. New brokers would stay empty.
          AWS recommends less than 60% CPU, so that the others can take over while one is patched.
        vi: >-
          MSK đổi cỡ bằng cách khởi động lại luân phiên, và broker giữ nguyên dữ liệu. Broker mới thì sẽ vẫn trống.
          AWS khuyên giữ CPU dưới 60% để các broker khác gánh được tải khi một broker đang được vá.

steps:
  - title:
      en: Patch the brokers
      vi: Vá các broker
    text:
      en: >-
        MSK installs patches with a **rolling restart**: one broker at a time hands over its leaders, restarts and
        catches up.


        The producer `shop` is writing to `orders`, which has three replicas. The topic `legacy` has only one.
      vi: >-
        MSK cài bản vá bằng cách **khởi động lại luân phiên**: lần lượt từng broker bàn giao vai trò leader, khởi động
        lại rồi bắt kịp dữ liệu.


        Producer `shop` đang ghi vào `orders`, topic có ba replica. Topic `legacy` chỉ có một.
    predict:
      question:
        en: What will the restart do to these topics?
        vi: Đợt khởi động lại ảnh hưởng thế nào đến hai topic này?
      choices:
        - en: Both stay available
          vi: Cả hai vẫn hoạt động
        - en: A third of the writes to orders fail
          vi: Một phần ba số lần ghi vào orders thất bại
        - en: Only legacy is offline for a while
          vi: Chỉ legacy ngừng hoạt động một lúc
      answer: 3
      explanation:
        en: >-
          Followers take over `orders`, and the producer retries on the new leaders. Nobody can take over `legacy`. On
          MSK, it would be offline for the minutes that its broker needs to restart.
        vi: >-
          Các follower tiếp quản `orders` và producer gửi lại tới leader mới. Không broker nào tiếp quản được
          `legacy`. Trên MSK, nó sẽ ngừng hoạt động trong suốt mấy phút broker của nó khởi động lại.
    task:
      en: Run a rolling restart, and wait until it ends.
      vi: Chạy một đợt khởi động lại luân phiên và chờ nó kết thúc.
    hint:
      en: >-
        Choose **Faults → Rolling restart (MSK maintenance)…**. A few seconds for each broker are enough.


        In a terminal: `ripariumctl maintenance`
      vi: >-
        Chọn **Sự cố → Khởi động lại luân phiên (bảo trì MSK)…**. Mỗi broker ngừng vài giây là đủ.


        Trong terminal: `ripariumctl maintenance`
    page: home
    check:
      - run: events
        until: $.event == "maintenance_changed" && $.step == "finished"
    solution:
      - run: maintenance
    measure:
      - label:
          en: Failed records of shop
          vi: Số bản ghi lỗi của shop
        run: load-generator list
        show: $[0].failed
      - label:
          en: Topic that had no leader
          vi: Topic từng không có leader
        run: events
        until: $.event == "leader_changed" && !($.to > 0 && $.to != null)
        show: $.topic
        timeout: 10s
      - label:
          en: Leaders of the partitions of orders
          vi: Leader của các partition trong orders
        shell: ripariumctl topic describe orders | tail -n 6 | tr -s ' ' | cut -d ' ' -f 3 | paste -s -d ' '

  - title:
      en: Balance the leaders
      vi: Cân bằng leader
    text:
      en: >-
        The broker that restarted last leads no partition of `orders`, so the others serve all of its clients.


        A partition's first replica is its **preferred leader**. Kafka returns to those every five minutes. In this
        lab, you do it yourself.
      vi: >-
        Broker khởi động lại sau cùng không làm leader cho partition nào của `orders`, nên các broker khác phải phục
        vụ hết client.


        Replica đầu tiên của partition là **leader ưu tiên**. Cứ năm phút Kafka lại trả vai trò leader về đó. Trong
        bài này, bạn tự làm việc ấy.
    task:
      en: Elect the preferred leaders.
      vi: Bầu các leader ưu tiên.
    hint:
      en: >-
        Choose **Cluster → Elect preferred leaders**. No data is copied.


        In a terminal: `ripariumctl elect-leaders`
      vi: >-
        Chọn **Cluster → Bầu leader ưu tiên**. Không có dữ liệu nào phải sao chép.


        Trong terminal: `ripariumctl elect-leaders`
    page: brokers
    check:
      - run: topic describe orders
        in: $[0].partition_details
        until: $[*].leader == 1 && $[*].leader == 2 && $[*].leader == 3
    solution:
      - run: elect-leaders
    measure:
      - label:
          en: Leaders of the partitions of orders
          vi: Leader của các partition trong orders
        shell: ripariumctl topic describe orders | tail -n 6 | tr -s ' ' | cut -d ' ' -f 3 | paste -s -d ' '

  - title:
      en: Prepare for the next patch
      vi: Chuẩn bị cho lần vá sau
    text:
      en: >-
        The topic `legacy` needs more replicas. The replication factor is not a topic config. You change it with a
        **reassignment**, which gives each partition a new list of brokers.
      vi: >-
        Topic `legacy` cần thêm replica. Số replica không phải là một cấu hình của topic. Bạn đổi nó bằng cách **gán
        lại partition**, tức là cấp cho mỗi partition một danh sách broker mới.
    task:
      en: Give `legacy` three replicas.
      vi: Tăng `legacy` lên ba replica.
    hint:
      en: >-
        Choose **Cluster → Reassign partitions…**, and the goal **Change the replication factor**. Click **Apply now**.


        In a terminal: `ripariumctl reassign legacy 0 1,2,3`
      vi: >-
        Chọn **Cluster → Gán lại partition…** với mục tiêu **Đổi hệ số sao chép**. Bấm **Áp dụng ngay**.


        Trong terminal: `ripariumctl reassign legacy 0 1,2,3`
    page: partitions
    check:
      - run: topic describe legacy
        until: $[0].replicas >= 3 && $[0].under_replicated == 0
    solution:
      - run: reassign legacy 0 1,2,3
    measure:
      - label:
          en: ISR of legacy
          vi: ISR của legacy
        run: topic describe legacy
        show: $[0].partition_details[0].isr

  - title:
      en: Add brokers
      vi: Thêm broker
    text:
      en: >-
        Traffic is growing. MSK's `UpdateBrokerCount` adds the same number of brokers to each AZ, while the cluster
        keeps running.
      vi: >-
        Lưu lượng đang tăng. `UpdateBrokerCount` của MSK thêm số broker như nhau vào mỗi AZ trong khi cluster vẫn chạy.
    predict:
      question:
        en: How many of the existing replicas will move to three new Standard brokers?
        vi: Bao nhiêu replica hiện có sẽ chuyển sang ba broker Standard mới?
      choices:
        - en: None of them
          vi: Không replica nào
        - en: Half of them
          vi: Một nửa
        - en: Only the followers
          vi: Chỉ các follower
      answer: 1
      explanation:
        en: >-
          Kafka places only new partitions on them. Until you reassign the existing ones, you pay for idle brokers.
          MSK rebalances by itself only on Express brokers.
        vi: >-
          Kafka chỉ đặt partition mới lên chúng. Chừng nào chưa gán lại các partition hiện có, bạn vẫn trả tiền cho
          broker ngồi không. MSK chỉ tự cân bằng với broker Express.
    task:
      en: Add one broker to each of the AZs a, b and c.
      vi: Thêm một broker vào mỗi AZ a, b và c.
    hint:
      en: >-
        On **Brokers**, click **Add brokers…** and **Add to planned changes**. Then click **Apply…**, without a balance.


        In a terminal: `ripariumctl broker add a`
      vi: >-
        Ở trang **Broker**, bấm **Thêm broker…** và **Thêm vào thay đổi dự kiến**. Sau đó bấm **Áp dụng…**, chưa cần cân bằng.


        Trong terminal: `ripariumctl broker add a`
    page: brokers
    check:
      - {run: status, in: "$.brokers[*]", until: '$.id > 3 && $.az == "a" && $.state == "online"'}
      - {run: status, in: "$.brokers[*]", until: '$.id > 3 && $.az == "b" && $.state == "online"'}
      - {run: status, in: "$.brokers[*]", until: '$.id > 3 && $.az == "c" && $.state == "online"'}
    solution:
      - run: broker add a
      - run: broker add b
      - run: broker add c
    measure:
      - label:
          en: Replicas on broker 1
          vi: Số replica trên broker 1
        run: status
        show: $.brokers[0].replicas
      - label:
          en: Replicas on broker 4
          vi: Số replica trên broker 4
        run: status
        show: $.brokers[3].replicas

  - title:
      en: Move partitions
      vi: Chuyển partition
    text:
      en: >-
        In a reassignment, the new replicas copy the log and join the ISR. Only then are the old ones deleted, so
        clients keep working.


        Keep one replica in each AZ. In production, throttle the copying and move a few partitions at a time.
      vi: >-
        Khi gán lại, các replica mới chép log rồi vào ISR. Sau đó replica cũ mới bị xóa, nên client vẫn làm việc
        bình thường.


        Hãy giữ mỗi AZ một replica. Trên môi trường thật, hãy giới hạn tốc độ sao chép và mỗi lần chỉ chuyển vài
        partition.
    task:
      en: Reassign `orders`, so that brokers 4, 5 and 6 each have replicas of it.
      vi: Gán lại `orders` sao cho các broker 4, 5 và 6 đều có replica của nó.
    hint:
      en: >-
        Choose **Cluster → Reassign partitions…**, and the goal **Balance across all brokers**. Click **Apply now**.


        In a terminal: `ripariumctl reassign orders 3 4,5,6`
      vi: >-
        Chọn **Cluster → Gán lại partition…** với mục tiêu **Cân bằng trên mọi broker**. Bấm **Áp dụng ngay**.


        Trong terminal: `ripariumctl reassign orders 3 4,5,6`
    page: brokers
    check:
      - run: topic describe orders
        in: $[0].partition_details
        until: $[*].isr[*] == 4 && $[*].isr[*] == 5 && $[*].isr[*] == 6 && !$[*].replicas[3]
    solution:
      - run: reassign orders 3 4,5,6
      - run: reassign orders 4 5,6,4
      - run: reassign orders 5 6,4,5
    measure:
      - label:
          en: Leaders of the partitions of orders
          vi: Leader của các partition trong orders
        shell: ripariumctl topic describe orders | tail -n 6 | tr -s ' ' | cut -d ' ' -f 3 | paste -s -d ' '
      - label:
          en: Acknowledged records of shop
          vi: Số bản ghi đã xác nhận của shop
        run: load-generator list
        show: $[0].acknowledged
      - label:
          en: Failed records of shop
          vi: Số bản ghi lỗi của shop
        run: load-generator list
        show: $[0].failed
