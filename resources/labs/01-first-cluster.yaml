version: 1
name: first-cluster
preset: ha

lab:
  title:
    en: Your first cluster
    vi: Cluster đầu tiên của bạn
  summary:
    en: Start here. Write a record, cut off an availability zone, and watch Kafka carry on.
    vi: Hãy bắt đầu từ đây. Ghi một bản ghi, cắt rời một vùng sẵn sàng và xem Kafka vẫn chạy tiếp.
  minutes: 10
  aws: true
  files:
    cluster.json: |
      {"clusterName": "shop", "kafkaVersion": "3.9.x.kraft", "numberOfBrokerNodes": 3,
       "brokerNodeGroupInfo": {"instanceType": "kafka.m7g.large", "clientSubnets": ["subnet-a", "subnet-b", "subnet-c"]}}
    create_cluster.py: |
      import boto3

      boto3.client('kafka').create_cluster(
          ClusterName='shop', KafkaVersion='3.9.x.kraft', NumberOfBrokerNodes=3,
          BrokerNodeGroupInfo={'InstanceType': 'kafka.m7g.large', 'ClientSubnets': ['subnet-a', 'subnet-b', 'subnet-c']})
  questions:
    - question:
        en: >-
          A topic has 6 partitions and a replication factor of 3, on three brokers. How many of its replicas does each
          broker store?
        vi: >-
          Một topic có 6 partition và số replica là 3, trên ba broker. Mỗi broker lưu bao nhiêu replica của topic đó?
      choices:
        - en: '2'
          vi: '2'
        - en: '6'
          vi: '6'
        - en: '18'
          vi: '18'
      answer: 2
      explanation:
        en: >-
          There are 6 × 3 = 18 replicas, and a broker never has two of the same partition. So each broker stores six,
          and normally leads two of them.
        vi: >-
          Có 6 × 3 = 18 replica, và một broker không bao giờ giữ hai replica của cùng một partition. Vậy mỗi broker lưu
          sáu replica, và thường là leader của hai trong số đó.
    - question:
        en: Why should a client's `bootstrap.servers` list a broker from each AZ?
        vi: Vì sao `bootstrap.servers` của client nên có broker của từng AZ?
      choices:
        - en: It can then start while an AZ is down
          vi: Để vẫn khởi động được khi một AZ gặp sự cố
        - en: It sends each record to all of them
          vi: Vì nó gửi mỗi bản ghi tới tất cả các broker đó
        - en: It can use only the listed brokers
          vi: Vì nó chỉ dùng được các broker đã liệt kê
      answer: 1
      explanation:
        en: >-
          A client asks any reachable broker of the list about the whole cluster, and then connects to the leaders. With
          a single address, it cannot start while that broker is down.
        vi: >-
          Client hỏi một broker bất kỳ còn kết nối được trong danh sách để biết toàn cluster, rồi kết nối tới các leader.
          Nếu chỉ có một địa chỉ, nó không khởi động được khi broker đó ngừng.
    - question:
        en: Which job remains yours on a provisioned Amazon MSK cluster?
        vi: Với cluster Amazon MSK cấp trước (provisioned), việc nào vẫn là của bạn?
      choices:
        - en: Replacing a failed broker
          vi: Thay broker bị hỏng
        - en: Running the controllers
          vi: Vận hành các controller
        - en: Choosing each topic's partition count
          vi: Chọn số partition cho từng topic
        - en: Patching the operating system
          vi: Vá hệ điều hành
      answer: 3
      explanation:
        en: >-
          AWS runs the machines, and you design the topics and configure the clients. To practise on a cluster that you
          keep, choose **New cluster…**, or call `create-cluster` on Riparium's AWS endpoint with the AWS CLI or boto3.
        vi: >-
          AWS vận hành máy chủ, còn bạn thiết kế topic và cấu hình client. Để thực hành trên một cluster được giữ lại,
          hãy chọn **Cluster mới…**, hoặc gọi `create-cluster` tới endpoint AWS của Riparium bằng AWS CLI hay boto3.

steps:
  - title:
      en: Create a topic
      vi: Tạo một topic
    text:
      en: >-
        Welcome! This lab has started a cluster just for you, so feel free to break it. It has three servers, called
        **brokers**. As on Amazon MSK, they are spread over **availability zones** (AZs), which fail separately.


        Records live in a **topic**. A topic is split into **partitions**, and each partition has copies, called
        **replicas**.
      vi: >-
        Chào mừng bạn! Bài này đã khởi động một cluster riêng cho bạn, nên cứ thoải mái thử. Cluster có ba máy chủ, gọi là
        **broker**. Như trên Amazon MSK, chúng nằm ở các **vùng sẵn sàng** (AZ) độc lập với nhau.


        Bản ghi nằm trong **topic**. Topic được chia thành các **partition**, và mỗi partition có nhiều **replica**.
    task:
      en: Click **Create topic…**. Name it `orders`, with 3 partitions and a replication factor of 3.
      vi: Bấm **Tạo topic…**. Đặt tên `orders`, với 3 partition và số replica là 3.
    hint:
      en: >-
        If you chose another replication factor, delete the topic and create it again. In a terminal:


        `ripariumctl topic create orders -p 3 -r 3`
      vi: >-
        Nếu đã chọn số replica khác, hãy xóa topic rồi tạo lại. Trong terminal:


        `ripariumctl topic create orders -p 3 -r 3`
    page: home
    check:
      - {run: topic list, in: '$[*]', until: '$.name == "orders" && $.replicas == 3 && $.partitions >= 3'}
    solution:
      - run: topic create orders -p 3 -r 3
    measure:
      - label:
          en: Brokers that store partition 0, one in each AZ
          vi: Các broker lưu partition 0, mỗi AZ một broker
        run: topic describe orders
        show: $[0].partition_details[0].replicas

  - title:
      en: Write a record
      vi: Ghi một bản ghi
    text:
      en: >-
        A **producer** sends each record to one replica of a partition, its **leader**. The leader gives the record a
        number, its **offset**, and the other replicas copy it.
      vi: >-
        **Producer** gửi mỗi bản ghi tới một replica của partition, gọi là **leader**. Leader gán cho bản ghi một số thứ
        tự, gọi là **offset**, rồi các replica khác chép lại.
    task:
      en: Double-click `orders` and click **Produce…**. Type `hello` as the value, and click **Send**.
      vi: Bấm đúp vào `orders` rồi bấm **Ghi…**. Nhập giá trị `hello` và bấm **Gửi**.
    hint:
      en: >-
        The form is in the bottom panel, and the key can stay empty. In a terminal:


        `echo hello | ripariumctl produce orders`
      vi: >-
        Biểu mẫu nằm ở bảng phía dưới, và khóa có thể để trống. Trong terminal:


        `echo hello | ripariumctl produce orders`
    page: topics
    check:
      - {run: consume orders -n 1, until: $.offset >= 0}
    solution:
      - shell: echo hello | ripariumctl produce orders
    measure:
      - label:
          en: Your record, read back
          vi: Bản ghi của bạn, được đọc lại
        run: consume orders -n 1 --format '%s (partition %p, offset %o)'

  - title:
      en: Bring it to life
      vi: Cho dữ liệu chảy qua cluster
    text:
      en: >-
        A **consumer** reads records. Consumers that share the work form a **consumer group**, and the records that it
        has yet to process are its **lag**.


        **Load generators** are real Kafka clients that write and read sample orders for you.
      vi: >-
        **Consumer** đọc bản ghi. Các consumer chia nhau công việc tạo thành một **consumer group**, và số bản ghi group
        chưa xử lý là **độ trễ** (lag).


        **Bộ tạo tải** là các client Kafka thật, ghi và đọc đơn hàng mẫu giúp bạn.
    task:
      en: >-
        Click **Start a producer…**, and then **Start consumers…**. Use the topic `orders`, and keep the other settings.
      vi: >-
        Bấm **Khởi động producer…**, rồi **Khởi động consumer…**. Dùng topic `orders` và giữ nguyên các thiết lập khác.
    hint:
      en: >-
        Ctrl+K finds any page or action by its name. In a terminal:


        `ripariumctl load-generator produce orders`


        `ripariumctl load-generator consume orders --group billing`
      vi: >-
        Ctrl+K tìm mọi trang và thao tác theo tên. Trong terminal:


        `ripariumctl load-generator produce orders`


        `ripariumctl load-generator consume orders --group billing`
    page: applications
    check:
      - {run: status, in: '$.topics[*]', until: '$.name ~ "orders" && $.records > 1'}
      - {run: group list, until: '$[*].group'}
    solution:
      - run: load-generator produce orders
      - run: load-generator consume orders --group billing

  - title:
      en: Lose an availability zone
      vi: Mất một vùng sẵn sàng
    text:
      en: >-
        Now for the fun part. Imagine that a whole data centre loses its network, together with its broker and the
        leaders on it.
      vi: >-
        Giờ đến phần thú vị. Hãy hình dung cả một trung tâm dữ liệu mất mạng, kéo theo broker và các leader nằm trên đó.
    predict:
      question:
        en: Take a guess. What happens to the partitions whose leader is in that AZ?
        vi: Bạn thử đoán xem. Điều gì xảy ra với các partition có leader ở AZ đó?
      choices:
        - en: Their records are lost
          vi: Bản ghi của chúng bị mất
        - en: They are offline until the AZ returns
          vi: Chúng ngừng hoạt động tới khi AZ trở lại
        - en: They get a new leader and carry on
          vi: Chúng có leader mới và chạy tiếp
      answer: 3
      explanation:
        en: >-
          The **controller**, which manages the cluster, picks a new leader from the **in-sync replicas** (ISR). That
          takes about a second here, and about nine with Kafka's default timeout. A client may pause until its own
          request times out.
        vi: >-
          **Controller**, thành phần quản lý cluster, chọn leader mới trong các **replica đồng bộ** (ISR). Ở đây việc này
          mất khoảng một giây, còn với thời gian chờ mặc định của Kafka là khoảng chín giây. Client có thể khựng lại
          tới khi yêu cầu của nó hết hạn.
    task:
      en: On **Overview**, right-click AZ b and choose **Cut off**. Watch the leaders move.
      vi: Trong **Tổng quan**, bấm chuột phải vào AZ b và chọn **Cắt rời**. Hãy xem các leader di chuyển.
    hint:
      en: >-
        The **Faults** menu has the same action. Cut off only one AZ. In a terminal:


        `ripariumctl az cut b`
      vi: >-
        Menu **Sự cố** cũng có thao tác này. Chỉ cắt rời một AZ thôi. Trong terminal:


        `ripariumctl az cut b`
    page: home
    check:
      - {run: status, until: '$.azs[*].cut == true && $.brokers_online == 2 && $.partitions.offline == 0'}
    solution:
      - run: az cut b
    measure:
      - label:
          en: Brokers online
          vi: Số broker đang hoạt động
        run: status
        show: $.brokers_online
      - label:
          en: Partitions without a leader
          vi: Số partition không có leader
        run: status
        show: $.partitions.offline

  - title:
      en: Watch it recover
      vi: Xem cluster phục hồi
    text:
      en: >-
        The cluster works, but each partition is one replica short: it is **under-replicated**. **Dashboards** shows
        that with MSK's own metrics, and **Problems** in the bottom panel explains the cause.


        When the AZ returns, its broker fetches what it has missed.
      vi: >-
        Cluster vẫn chạy, nhưng mỗi partition đang **thiếu replica** (under-replicated). **Bảng theo dõi** cho thấy điều đó
        bằng chính các chỉ số của MSK, còn **Vấn đề** ở bảng phía dưới giải thích nguyên nhân.


        Khi AZ trở lại, broker của nó sẽ lấy về phần còn thiếu.
    task:
      en: Choose **Faults → Undo all faults**, and watch the charts.
      vi: Chọn **Sự cố → Hoàn tác mọi sự cố** và quan sát các biểu đồ.
    hint:
      en: >-
        **Undo** in **Problems** works too. In a terminal:


        `ripariumctl heal`
      vi: >-
        Bạn cũng có thể bấm **Hoàn tác** trong **Vấn đề**. Trong terminal:


        `ripariumctl heal`
    page: dashboards
    check:
      - {run: status, until: '$.brokers_online >= 3 && $.partitions.healthy == $.partitions.total'}
    solution:
      - run: heal
    measure:
      - label:
          en: In-sync replicas of partition 0
          vi: Các replica đồng bộ của partition 0
        run: topic describe orders
        show: $[0].partition_details[0].isr

  - title:
      en: Connect another application
      vi: Kết nối một ứng dụng khác
    text:
      en: >-
        Any Kafka client on this machine can connect. It needs only the **bootstrap servers**, the addresses that it
        tries first. Press Ctrl+K and open **Client configuration…** for settings to paste into Java, Python, Go or
        Node.js.
      vi: >-
        Mọi client Kafka trên máy này đều kết nối được. Nó chỉ cần **bootstrap server**, tức các địa chỉ nó thử đầu
        tiên. Nhấn Ctrl+K và mở **Cấu hình client…** để lấy cấu hình cho Java, Python, Go hoặc Node.js.
    predict:
      question:
        en: One group has already read your first record. Can a new group still read it?
        vi: Một group đã đọc bản ghi đầu tiên của bạn. Group mới có còn đọc được nó không?
      choices:
        - en: Yes, reading removes nothing
          vi: Có, việc đọc không xóa gì cả
        - en: No, each record is delivered once
          vi: Không, mỗi bản ghi chỉ được giao một lần
      answer: 1
      explanation:
        en: >-
          Unlike a queue, a topic keeps its records until their retention ends, after seven days by default. Each group
          has its own position.
        vi: >-
          Khác với hàng đợi, topic giữ bản ghi tới hết thời hạn giữ, mặc định là bảy ngày. Mỗi group có vị trí đọc
          riêng.
    task:
      en: >-
        Read `orders` as the group `my-app`. Use your own client, or click **Start consumers…** and enter that
        **Group**.
      vi: >-
        Đọc `orders` bằng group `my-app`. Hãy dùng client của bạn, hoặc bấm **Khởi động consumer…** và nhập tên đó
        vào **Group**.
    hint:
      en: >-
        The button is on **Clients → Load generators**. In a terminal:


        `ripariumctl consume orders --group my-app -n 5`
      vi: >-
        Nút này ở **Client → Bộ tạo tải**. Trong terminal:


        `ripariumctl consume orders --group my-app -n 5`
    page: applications
    check:
      - {run: group list, until: '$[*].group == "my-app"'}
    solution:
      - run: consume orders --group my-app -n 5
    measure:
      - label:
          en: The oldest record in the topic
          vi: Bản ghi cũ nhất trong topic
        run: consume orders -n 1
      - label:
          en: Bootstrap servers
          vi: Bootstrap server
        run: status
        show: $.cluster.bootstrap

  - title:
      en: Create a cluster as on AWS
      vi: Tạo cluster như trên AWS
    text:
      en: >-
        On AWS, you give MSK one **subnet** for each AZ, and a number of brokers that is a multiple of the number of
        AZs. This lab has a local copy of MSK's API, so you need no AWS account.
      vi: >-
        Trên AWS, bạn cung cấp cho MSK một **subnet** ở mỗi AZ, và số broker là bội của số AZ. Bài này có bản API của
        MSK chạy trên máy bạn, nên bạn không cần tài khoản AWS.
    task:
      en: >-
        Create the cluster `shop` in three AZs. With boto3, run `python3 create_cluster.py` in the lab's terminal.
      vi: >-
        Tạo cluster `shop` ở ba AZ. Nếu có boto3, hãy chạy `python3 create_cluster.py` trong terminal của bài.
    hint:
      en: >-
        Without boto3: `ripariumctl aws call kafka CreateCluster "$(cat cluster.json)"`
      vi: >-
        Nếu không có boto3: `ripariumctl aws call kafka CreateCluster "$(cat cluster.json)"`
    check:
      - shell: ripariumctl aws call kafka ListClusters clusterNameFilter=shop
        in: $.clusterInfoList[*]
        until: $.state == "ACTIVE" && $.brokerNodeGroupInfo.clientSubnets[2]
    solution:
      - shell: ripariumctl aws call kafka CreateCluster "$(cat cluster.json)"
    measure:
      - label:
          en: ARN of the new cluster
          vi: ARN của cluster mới
        shell: ripariumctl aws call kafka ListClusters clusterNameFilter=shop
        show: $.clusterInfoList[0].clusterArn
