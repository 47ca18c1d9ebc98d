version: 1
name: monitoring
preset: ha
topics:
  - {name: orders, partitions: 3, replication_factor: 3}
load:
  - {produce: orders, name: shop, rate: 100}
  - {consume: orders, name: billing}

lab:
  title:
    en: Metrics, alarms and logs
    vi: Chỉ số, cảnh báo và log
  summary:
    en: Catch a stuck consumer with an alarm, then use monitoring levels, Prometheus and broker logs.
    vi: Phát hiện consumer bị kẹt bằng cảnh báo, rồi dùng mức giám sát, Prometheus và log của broker.
  minutes: 10
  aws: true
  files:
    set-level.sh: |
      # Usage: sh set-level.sh LEVEL
      # An update must name the cluster's current version, so that it cannot overwrite a change that you have not seen.
      cluster=$(ripariumctl aws call kafka DescribeCluster clusterArn="$MSK_CLUSTER_ARN") || exit
      version=${cluster#*'"currentVersion":"'}
      ripariumctl aws call kafka UpdateMonitoring clusterArn="$MSK_CLUSTER_ARN" \
        currentVersion="${version%%\"*}" enhancedMonitoring="$1"
  questions:
    - question:
        en: >-
          Which metric above zero means that producers with `acks=all` are refused, although the partition has a leader?
        vi: Chỉ số nào lớn hơn 0 nghĩa là producer dùng `acks=all` bị từ chối, dù partition vẫn có leader?
      choices:
        - en: UnderReplicatedPartitions
          vi: UnderReplicatedPartitions
        - en: OfflinePartitionsCount
          vi: OfflinePartitionsCount
        - en: MaxOffsetLag
          vi: MaxOffsetLag
        - en: UnderMinIsrPartitionCount
          vi: UnderMinIsrPartitionCount
      answer: 4
      explanation:
        en: >-
          Below `min.insync.replicas`, the leader answers NOT_ENOUGH_REPLICAS. An under-replicated partition can still
          be writable, as during patching. An offline one has no leader.
        vi: >-
          Khi ISR ít hơn `min.insync.replicas`, leader trả về NOT_ENOUGH_REPLICAS. Partition thiếu replica vẫn có thể
          ghi được, như lúc vá lỗi. Partition offline thì không có leader.
    - question:
        en: >-
          A team runs Prometheus, and wants each partition's lag without paying for more CloudWatch metrics. What should
          it enable?
        vi: >-
          Một nhóm đang dùng Prometheus và muốn xem độ trễ của từng partition mà không trả thêm phí chỉ số CloudWatch.
          Họ nên bật gì?
      choices:
        - en: Open monitoring with the JMX Exporter
          vi: Giám sát mở với JMX Exporter
        - en: Open monitoring with the Node Exporter
          vi: Giám sát mở với Node Exporter
        - en: The level PER_TOPIC_PER_PARTITION
          vi: Mức PER_TOPIC_PER_PARTITION
        - en: CloudTrail
          vi: CloudTrail
      answer: 1
      explanation:
        en: >-
          The JMX Exporter has Kafka's metrics, including lag, and costs only the traffic between AZs. The Node Exporter
          describes the machine. Levels above DEFAULT are billed, and CloudTrail records API calls.
        vi: >-
          JMX Exporter có các chỉ số của Kafka, gồm cả độ trễ, và chỉ tốn phí lưu lượng liên AZ. Node Exporter mô tả máy
          chủ. Các mức trên DEFAULT bị tính phí, còn CloudTrail ghi lại các lệnh gọi API.
    - question:
        en: Why does AWS recommend keeping `CpuUser` + `CpuSystem` below 60%?
        vi: Vì sao AWS khuyên giữ `CpuUser` + `CpuSystem` dưới 60%?
      choices:
        - en: MSK adds a broker above that
          vi: Vì quá mức đó MSK sẽ thêm broker
        - en: Brokers must absorb the load of one that is down
          vi: Vì các broker phải gánh tải của broker bị ngừng
        - en: CPU above that is billed separately
          vi: Vì CPU vượt mức đó bị tính phí riêng
      answer: 2
      explanation:
        en: >-
          During patching or a failure, the other brokers take over the leaders. Three brokers at 60% become two at up
          to 90%. MSK can grow a provisioned cluster's storage automatically, but does not add brokers.
        vi: >-
          Khi vá lỗi hoặc có sự cố, các broker còn lại nhận thêm leader. Ba broker ở 60% trở thành hai broker ở mức tới
          90%. MSK có thể tự tăng dung lượng của cluster cấp trước, nhưng không tự thêm broker.

steps:
  - title:
      en: Set an alarm on lag
      vi: Đặt cảnh báo cho độ trễ
    text:
      en: >-
        A shop writes 100 orders a second, and the group `billing` reads them. `SumOffsetLag` counts the records after
        the group's committed offsets. It commits every five seconds, so a lag of up to 500 is normal.


        An **alarm** compares a metric with a threshold over one or more periods. MSK sends CloudWatch a value each
        minute. Here you get one each second.
      vi: >-
        Một cửa hàng ghi 100 đơn mỗi giây, và group `billing` đọc chúng. `SumOffsetLag` đếm số bản ghi nằm sau các
        offset group đã commit. Group commit năm giây một lần, nên độ trễ tới 500 là bình thường.


        **Cảnh báo** so sánh một chỉ số với ngưỡng qua một hoặc nhiều chu kỳ. MSK gửi cho CloudWatch mỗi phút một giá
        trị. Ở đây là mỗi giây.
    task:
      en: Click **Add alarm…**. Name it `late`, and make it fire when `SumOffsetLag` is **above** 700.
      vi: Bấm **Thêm cảnh báo…**. Đặt tên `late` và cho nó kích hoạt khi `SumOffsetLag` **lớn hơn** 700.
    hint:
      en: >-
        A short **Period length** saves you waiting. In a terminal:


        `ripariumctl alarm add late --metric SumOffsetLag --above 700 --period 1s`
      vi: >-
        Chọn **Độ dài chu kỳ** ngắn để đỡ phải chờ. Trong terminal:


        `ripariumctl alarm add late --metric SumOffsetLag --above 700 --period 1s`
    page: alarms
    check:
      - run: alarm list
        until: $.Trigger.MetricName == "SumOffsetLag" && $.Trigger.ComparisonOperator ~ "Greater"
    solution:
      - run: alarm add late --metric SumOffsetLag --above 700 --period 1s --no-notify --replace

  - title:
      en: Make the consumer hang
      vi: Làm consumer bị treo
    text:
      en: >-
        The cluster also has alarms on its controller, partitions, disks and CPU. Suppose that `billing` waits for a
        locked database: it stays connected, but processes nothing.
      vi: >-
        Cluster còn có các cảnh báo về controller, partition, đĩa và CPU. Giả sử `billing` phải chờ một cơ sở dữ liệu bị
        khóa: nó vẫn kết nối nhưng không xử lý gì.
    setup:
      - {run: load-generator list, until: '$[1].read > 50'}
    predict:
      question:
        en: What shows that the consumer hangs?
        vi: Dấu hiệu nào cho thấy consumer bị treo?
      choices:
        - en: The producer gets errors
          vi: Producer gặp lỗi
        - en: Only the lag grows
          vi: Chỉ có độ trễ tăng
        - en: Partitions become under-replicated
          vi: Các partition bị thiếu replica
      answer: 2
      explanation:
        en: >-
          Brokers and producers never wait for consumers, so a healthy cluster can hide a dead application. MSK reports
          no lag while a group rebalances, so also decide how your alarm treats missing data.
        vi: >-
          Broker và producer không bao giờ chờ consumer, nên cluster khỏe mạnh vẫn có thể che khuất một ứng dụng đã chết.
          MSK không báo độ trễ khi group đang rebalance, nên hãy chọn cả cách cảnh báo xử lý dữ liệu bị thiếu.
    task:
      en: Select the load generator `billing` and choose **Pause**. Wait until your alarm appears in **Problems**.
      vi: Chọn bộ tạo tải `billing` rồi chọn **Tạm dừng**. Chờ tới khi cảnh báo của bạn hiện trong **Vấn đề**.
    hint:
      en: >-
        The lag must exceed the threshold in each of the alarm's periods. In a terminal:


        `ripariumctl load-generator pause billing`
      vi: >-
        Độ trễ phải vượt ngưỡng trong mọi chu kỳ của cảnh báo. Trong terminal:


        `ripariumctl load-generator pause billing`
    page: applications
    check:
      - {run: load-generator list, until: '!($[1].state == "running")'}
      - {run: alarm list, until: '$.Trigger.MetricName == "SumOffsetLag" && $.NewStateValue == "ALARM"'}
    solution:
      - run: load-generator pause billing
    measure:
      - label:
          en: Lag of billing
          vi: Độ trễ của billing
        run: group describe billing
        show: $[0].lag
      - label:
          en: Failed writes
          vi: Số lần ghi thất bại
        run: load-generator list
        show: $[0].failed
      - label:
          en: Under-replicated partitions
          vi: Số partition thiếu replica
        run: status
        show: $.partitions.under_replicated

  - title:
      en: Clear the alarm
      vi: Đưa cảnh báo về OK
    text:
      en: >-
        The orders wait in the topic until their retention ends. A consumer that is faster than the producer catches up,
        and the alarm returns to OK by itself. On AWS, an SNS topic can notify you of both changes.
      vi: >-
        Các đơn hàng chờ trong topic tới hết thời hạn giữ. Consumer nhanh hơn producer sẽ đuổi kịp, và cảnh báo tự trở
        về OK. Trên AWS, một topic SNS có thể báo cho bạn cả hai lần đổi trạng thái.
    task:
      en: Select `billing` and choose **Resume**. Wait until the alarm is OK.
      vi: Chọn `billing` rồi chọn **Tiếp tục**. Chờ tới khi cảnh báo về OK.
    hint:
      en: >-
        If you stopped it, choose **Start again**. There is always some lag between commits, so raise a threshold that
        is below 700. In a terminal:


        `ripariumctl load-generator resume billing`
      vi: >-
        Nếu bạn đã dừng nó, hãy chọn **Khởi động lại**. Giữa hai lần commit luôn có chút độ trễ, nên hãy tăng ngưỡng nếu
        nó dưới 700. Trong terminal:


        `ripariumctl load-generator resume billing`
    page: applications
    check:
      - {run: alarm list, until: '$.Trigger.MetricName == "SumOffsetLag" && $.NewStateValue == "OK"'}
    solution:
      - run: load-generator resume billing
    measure:
      - label:
          en: Lag of billing
          vi: Độ trễ của billing
        run: group describe billing
        show: $[0].lag

  - title:
      en: Choose a monitoring level
      vi: Chọn mức giám sát
    text:
      en: >-
        The **monitoring level** decides what MSK sends to CloudWatch. `DEFAULT` is free, and has each group's total
        lag. `PER_BROKER`, `PER_TOPIC_PER_BROKER` and `PER_TOPIC_PER_PARTITION` each add billed metrics. **CloudWatch
        view** previews a level without changing it.


        To get the lab's terminal from the window, click **Copy terminal setup** and paste it into any terminal.
      vi: >-
        **Mức giám sát** quyết định MSK gửi gì cho CloudWatch. `DEFAULT` miễn phí và có tổng độ trễ của từng group. Mỗi
        mức `PER_BROKER`, `PER_TOPIC_PER_BROKER` và `PER_TOPIC_PER_PARTITION` thêm các chỉ số tính phí. **Chế độ
        CloudWatch** cho xem trước một mức mà không thay đổi nó.


        Để có terminal của bài từ cửa sổ, bấm **Chép lệnh cho terminal** rồi dán vào một terminal bất kỳ.
    task:
      en: >-
        You need `OffsetLag`, which tells which partition is behind. Set the level that has it, in the lab's terminal:


        `sh set-level.sh LEVEL`
      vi: >-
        Bạn cần `OffsetLag` để biết partition nào đang trễ. Hãy đặt mức có chỉ số này, trong terminal của bài:


        `sh set-level.sh LEVEL`
    hint:
      en: >-
        Replace LEVEL with the most detailed level. The script makes the same call as `aws kafka update-monitoring`,
        which works here too.
      vi: >-
        Thay LEVEL bằng mức chi tiết nhất. Script gọi cùng API với `aws kafka update-monitoring`, và lệnh đó cũng dùng
        được ở đây.
    page: dashboards
    check:
      - shell: ripariumctl aws call kafka DescribeCluster clusterArn="$MSK_CLUSTER_ARN"
        until: $.clusterInfo.enhancedMonitoring == "PER_TOPIC_PER_PARTITION" && $.clusterInfo.state == "ACTIVE"
    solution:
      - shell: sh set-level.sh PER_TOPIC_PER_PARTITION
    measure:
      - label:
          en: Time series at DEFAULT
          vi: Số chuỗi thời gian ở mức DEFAULT
        shell: ripariumctl metrics --level DEFAULT -o json | wc -l
      - label:
          en: Time series at the new level
          vi: Số chuỗi thời gian ở mức mới
        shell: ripariumctl metrics --level PER_TOPIC_PER_PARTITION -o json | wc -l

  - title:
      en: Let Prometheus in
      vi: Mở cổng cho Prometheus
    text:
      en: >-
        With **open monitoring**, Prometheus reads each broker directly, whatever the monitoring level. The JMX Exporter
        serves Kafka's metrics on port 11001. The Node Exporter serves CPU and disk metrics on port 11002.
      vi: >-
        Với **giám sát mở**, Prometheus đọc trực tiếp từng broker, bất kể mức giám sát. JMX Exporter cung cấp chỉ số của
        Kafka ở cổng 11001. Node Exporter cung cấp chỉ số CPU và đĩa ở cổng 11002.
    task:
      en: On **Dashboards**, choose **Export → Open monitoring for Prometheus**.
      vi: Trong **Bảng theo dõi**, chọn **Xuất → Giám sát mở cho Prometheus**.
    hint:
      en: >-
        The same menu saves a scrape file and a Grafana dashboard. In a terminal:


        `ripariumctl metrics open`
      vi: >-
        Menu này còn lưu được tệp scrape và bảng cho Grafana. Trong terminal:


        `ripariumctl metrics open`
    page: dashboards
    check:
      - {shell: 'cat "$RIPARIUM_DATA_DIR/watch.json"', until: $.open_monitoring == true}
    solution:
      - run: metrics open
    measure:
      - label:
          en: Open this in a browser
          vi: Hãy mở địa chỉ này trong trình duyệt
        shell: echo "http://${KAFKA_BOOTSTRAP_SERVERS%%:*}:11001/metrics"

  - title:
      en: Find the cause in the logs
      vi: Tìm nguyên nhân trong log
    text:
      en: >-
        Metrics show that something happened, and **broker logs** say why. You cannot log in to an MSK broker, so enable
        log delivery before you need it. The destinations are CloudWatch Logs, S3 and Amazon Data Firehose.
      vi: >-
        Chỉ số cho biết có chuyện xảy ra, còn **log của broker** cho biết vì sao. Bạn không thể đăng nhập vào broker của
        MSK, nên hãy bật chuyển phát log trước khi cần đến. Đích nhận là CloudWatch Logs, S3 và Amazon Data Firehose.
    predict:
      question:
        en: One of the three brokers crashes. Which metric stays above zero until it returns?
        vi: Một trong ba broker bị sập. Chỉ số nào sẽ lớn hơn 0 cho tới khi nó trở lại?
      choices:
        - en: UnderReplicatedPartitions
          vi: UnderReplicatedPartitions
        - en: UnderMinIsrPartitionCount
          vi: UnderMinIsrPartitionCount
        - en: OfflinePartitionsCount
          vi: OfflinePartitionsCount
      answer: 1
      explanation:
        en: >-
          Each partition keeps a leader and two in-sync replicas, so it has only lost its spare. Patching does the same,
          which is why the alarm `under-replicated` waits 15 minutes.
        vi: >-
          Mỗi partition vẫn có leader và hai replica đồng bộ, nên nó chỉ mất phần dự phòng. Việc vá lỗi cũng gây ra điều
          này, vì thế cảnh báo `under-replicated` chờ 15 phút.
    task:
      en: Kill broker 3 from the **Faults** menu. Then search **Logs** for `fenced`.
      vi: Giết broker 3 từ menu **Sự cố**. Sau đó tìm `fenced` trong **Log**.
    hint:
      en: >-
        The controller fences a broker whose heartbeats stop. In a terminal:


        `ripariumctl broker kill 3`


        `ripariumctl logs --grep fenced`
      vi: >-
        Controller loại (fence) broker ngừng gửi heartbeat. Trong terminal:


        `ripariumctl broker kill 3`


        `ripariumctl logs --grep fenced`
    page: logs
    check:
      - {run: status, until: '$.brokers_online == 2 && $.partitions.under_replicated > 0 && $.partitions.offline == 0'}
    solution:
      - run: broker kill 3
    measure:
      - label:
          en: Under-replicated partitions, including internal ones
          vi: Số partition thiếu replica, kể cả partition nội bộ
        run: status
        show: $.partitions.under_replicated
      - label:
          en: Partitions under min ISR
          vi: Số partition dưới min ISR
        run: status
        show: $.partitions.under_min_isr
      - label:
          en: From the log
          vi: Trích từ log
        run: "logs --grep 'isr changed: topic=orders' -n 1"
        until: success
        show: $.text
