version: 1
name: iam
preset: ha
topics:
  - {name: orders, partitions: 1, replication_factor: 3}
  - {name: payments, partitions: 1, replication_factor: 3}
iam:
  cluster_arn: arn:aws:kafka:us-east-1:000000000000:cluster/shop/0f6b1c52-7d1e-4c55-9a3b-5e2d8c4f7a10-3
  roles:
    - name: checkout
      policies:
        - Version: "2012-10-17"
          Statement: [{Effect: Allow, Action: "kafka:*", Resource: "*"}]
    - name: billing
      policies:
        - Version: "2012-10-17"
          Statement:
            - Effect: Allow
              Action: ["kafka-cluster:Connect", "kafka-cluster:DescribeTopic", "kafka-cluster:ReadData"]
              Resource:
                - arn:aws:kafka:us-east-1:000000000000:cluster/shop/*
                - arn:aws:kafka:us-east-1:000000000000:topic/shop/*/orders
load:
  - {produce: payments, name: payments, rate: 20}

lab:
  title:
    en: IAM, Serverless and cost
    vi: IAM, Serverless và chi phí
  summary:
    en: Write least-privilege policies, then compare provisioned MSK, Serverless and Kinesis. Uses a terminal.
    vi: Viết policy với quyền tối thiểu, rồi so sánh MSK cấp trước, Serverless và Kinesis. Cần dùng terminal.
  minutes: 15
  aws: true
  files:
    as.sh: |
      # Usage: sh as.sh ROLE COMMAND...
      # Runs a ripariumctl command on the IAM listener with the credentials of a role.
      export AWS_PROFILE="$1"
      unset AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
      shift
      exec ripariumctl "$@" -b "$KAFKA_BOOTSTRAP_SERVERS_IAM" --command-config "$RIPARIUM_CLIENTS/iam/client.properties"
    attach.sh: |
      # Usage: sh attach.sh ROLE
      # Makes ROLE.json the role's inline policy "kafka", as `aws iam put-role-policy` does.
      ripariumctl aws call iam PutRolePolicy RoleName="$1" PolicyName=kafka PolicyDocument="file://$1.json" > /dev/null &&
        echo "Attached $1.json."
    can.sh: |
      # Usage: sh can.sh ROLE ACTION TYPE [NAME], such as: sh can.sh checkout WriteData topic orders
      # Asks IAM's policy simulator.
      result=$(ripariumctl aws call iam SimulatePrincipalPolicy PolicySourceArn="arn:aws:iam::000000000000:role/$1" \
        ActionNames.member.1="kafka-cluster:$2" \
        ResourceArns.member.1="${MSK_CLUSTER_ARN%:*}:$3/${MSK_CLUSTER_ARN#*/}${4:+/$4}") || exit
      case $result in *'>allowed<'*) echo allowed ;; *) echo denied; exit 1 ;; esac
    checkout.json: |
      {"Version": "2012-10-17", "Statement": [
        {"Effect": "Allow",
         "Action": ["kafka-cluster:Connect", "kafka-cluster:WriteDataIdempotently"],
         "Resource": "arn:aws:kafka:us-east-1:000000000000:cluster/shop/*"},
        {"Effect": "Allow",
         "Action": ["kafka-cluster:*Topic", "kafka-cluster:WriteData"],
         "Resource": "arn:aws:kafka:us-east-1:000000000000:topic/shop/*/*"}]}
    billing.json: |
      {"Version": "2012-10-17", "Statement": [
        {"Effect": "Allow",
         "Action": ["kafka-cluster:DescribeGroup"],
         "Resource": "arn:aws:kafka:us-east-1:000000000000:group/shop/*/billing"}]}
    serverless.json: |
      {"clusterName": "trial",
       "serverless": {
         "vpcConfigs": [{"subnetIds": ["subnet-a", "subnet-b"]}],
         "clientAuthentication": {"sasl": {"iam": {"enabled": true}}}}}
  questions:
    - question:
        en: >-
          A role's policy allows writing to a topic, but a Kafka ACL denies that to everyone. What happens when the role
          writes on port 9098?
        vi: >-
          Policy của một vai trò cho phép ghi vào topic, nhưng một ACL của Kafka cấm tất cả mọi người ghi. Điều gì xảy
          ra khi vai trò đó ghi qua cổng 9098?
      choices:
        - en: It is denied, because a deny always wins
          vi: Bị từ chối, vì lệnh cấm luôn thắng
        - en: It is allowed
          vi: Được phép
        - en: The newer rule decides
          vi: Quy tắc mới hơn quyết định
      answer: 2
      explanation:
        en: >-
          Kafka ACLs have no effect on IAM identities, so you need a Deny in an IAM policy. In turn, IAM policies do not
          bind SCRAM, mTLS or unauthenticated clients. Turn off the listeners that you do not use.
        vi: >-
          ACL của Kafka không có tác dụng với danh tính IAM, nên bạn cần một Deny trong policy IAM. Ngược lại, policy
          IAM không ràng buộc client SCRAM, mTLS hay không xác thực. Hãy tắt các listener không dùng.
    - question:
        en: Which requirement rules out MSK Serverless?
        vi: Yêu cầu nào khiến bạn không dùng được MSK Serverless?
      choices:
        - en: '1,000 partitions without compaction'
          vi: '1.000 partition không thu gọn'
        - en: Keeping records for 30 days
          vi: Giữ bản ghi 30 ngày
        - en: Sudden peaks of 50 MB/s
          vi: Lưu lượng tăng đột ngột lên 50 MB/s
        - en: A custom broker configuration
          vi: Cấu hình broker tùy chỉnh
      answer: 4
      explanation:
        en: >-
          Serverless lets you change only a few topic configs. It takes 200 MB/s, has no limit on retention time, and
          allows 2,400 partitions. The limit of 120 in older courses now applies only to compacted topics.
        vi: >-
          Serverless chỉ cho đổi vài cấu hình của topic. Nó nhận được 200 MB/s, không giới hạn thời hạn giữ và cho phép
          2.400 partition. Giới hạn 120 trong các khóa học cũ nay chỉ áp dụng cho topic thu gọn.
    - question:
        en: Which need favours MSK over Kinesis Data Streams?
        vi: Nhu cầu nào khiến MSK phù hợp hơn Kinesis Data Streams?
      choices:
        - en: Keeping each key's latest value for years
          vi: Giữ giá trị mới nhất của mỗi khóa trong nhiều năm
        - en: Ordering the records of each key
          vi: Giữ thứ tự bản ghi theo từng khóa
        - en: Replaying last month's records
          vi: Đọc lại bản ghi của tháng trước
        - en: Invoking Lambda functions
          vi: Gọi hàm Lambda
      answer: 1
      explanation:
        en: >-
          Kinesis has no compaction, and keeps records for at most 365 days. Both services do the rest. Existing Kafka
          applications are the other common reason for MSK. Kinesis needs less operation, and can merge shards, while a
          topic never loses partitions.
        vi: >-
          Kinesis không có thu gọn và giữ bản ghi tối đa 365 ngày. Các việc còn lại thì cả hai đều làm được. Lý do phổ
          biến khác để chọn MSK là đã có sẵn ứng dụng Kafka. Kinesis ít phải vận hành hơn và gộp được shard, còn topic
          thì không giảm được partition.

steps:
  - title:
      en: Sign in with a role
      vi: Đăng nhập bằng vai trò
    text:
      en: >-
        With **IAM access control**, a client signs in on port 9098 with AWS credentials, and policies decide what it
        may do.


        This lab has its own simulated AWS account, which you reach from the lab's terminal. The **AWS account** pages
        of the window show a different one.


        To get the lab's terminal from the window, click **Copy terminal setup** and paste it into any terminal.
      vi: >-
        Với **kiểm soát truy cập IAM**, client đăng nhập ở cổng 9098 bằng thông tin xác thực AWS, và policy quyết
        định nó được làm gì.


        Bài này có tài khoản AWS giả lập riêng, dùng từ terminal của bài. Các trang **Tài khoản AWS** trong cửa sổ hiển
        thị một tài khoản khác.


        Để có terminal của bài từ cửa sổ, bấm **Chép lệnh cho terminal** rồi dán vào một terminal bất kỳ.
    predict:
      question:
        en: The role `checkout` is allowed `kafka:*` on all resources. Can it write a record?
        vi: Vai trò `checkout` được phép `kafka:*` trên mọi tài nguyên. Nó có ghi được bản ghi không?
      choices:
        - en: Yes, to any topic
          vi: Có, vào mọi topic
        - en: It can connect, but not write
          vi: Kết nối được nhưng không ghi được
        - en: It cannot even connect
          vi: Thậm chí không kết nối được
      answer: 3
      explanation:
        en: >-
          `kafka:` actions belong to the MSK API, which creates and deletes clusters. An application should not have
          them all, so the lab removes that policy next. Kafka clients need `kafka-cluster:` actions.
        vi: >-
          Các action `kafka:` thuộc API của MSK, dùng để tạo và xóa cluster. Ứng dụng không nên có hết các quyền đó, nên ở
          bước sau bài sẽ gỡ policy này. Client Kafka cần các action `kafka-cluster:`.
    task:
      en: >-
        Try it in the lab's terminal, then look at **Security → Denied**:


        `echo hi | sh as.sh checkout produce orders`
      vi: >-
        Hãy thử trong terminal của bài, rồi xem **Bảo mật → Bị từ chối**:


        `echo hi | sh as.sh checkout produce orders`
    hint:
      en: '`as.sh` runs `ripariumctl` with a role''s credentials. Other IAM clients can use the AWS profile `checkout`.'
      vi: >-
        `as.sh` chạy `ripariumctl` bằng thông tin xác thực của một vai trò. Client IAM khác có thể dùng profile AWS
        `checkout`.
    page: security
    check:
      - {run: events, until: '$.event == "access_refused" && $.principal ~ "checkout"'}
    solution:
      - {shell: echo hi | sh as.sh checkout produce orders, fails: SASL_AUTHENTICATION_FAILED}
    measure:
      - label:
          en: The broker's reason
          vi: Lý do của broker
        run: events
        until: $.event == "access_refused" && $.principal ~ "checkout"
        show: $.detail

  - title:
      en: Let the producer in
      vi: Cho producer vào
    text:
      en: >-
        A producer needs `Connect` on the cluster, and `DescribeTopic` and `WriteData` on the topic. An idempotent one
        also needs `WriteDataIdempotently`. No action implies another.


        A colleague has written a policy in a hurry.
      vi: >-
        Producer cần `Connect` trên cluster, cùng `DescribeTopic` và `WriteData` trên topic. Producer idempotent cần thêm
        `WriteDataIdempotently`. Không action nào bao hàm action khác.


        Một đồng nghiệp đã viết vội một policy.
    setup:
      - shell: ripariumctl aws call iam DeleteRolePolicy RoleName=checkout PolicyName=policy-1 || true
    task:
      en: >-
        Read `checkout.json`, and attach it to the role:


        `sh attach.sh checkout`
      vi: >-
        Đọc `checkout.json` rồi gắn nó vào vai trò:


        `sh attach.sh checkout`
    hint:
      en: >-
        With the AWS CLI:


        `aws iam put-role-policy --role-name checkout --policy-name kafka --policy-document file://checkout.json`
      vi: >-
        Với AWS CLI:


        `aws iam put-role-policy --role-name checkout --policy-name kafka --policy-document file://checkout.json`
    page: security
    check:
      - shell: sh can.sh checkout WriteData topic orders
      - shell: echo order-1 | sh as.sh checkout produce orders
    solution:
      - shell: sh attach.sh checkout
    measure:
      - label:
          en: Writing to orders
          vi: Ghi vào orders
        shell: echo order-2 | sh as.sh checkout produce orders
      - label:
          en: Permission to delete payments
          vi: Quyền xóa payments
        shell: sh can.sh checkout DeleteTopic topic payments || true

  - title:
      en: Grant the least privilege
      vi: Chỉ cấp quyền tối thiểu
    text:
      en: >-
        That works, but `*Topic` includes `DeleteTopic`, and the resource matches every topic.


        A topic's ARN ends in `topic/CLUSTER/UUID/NAME`. A `*` for the UUID keeps the policy valid if you recreate the
        cluster.
      vi: >-
        Đã ghi được, nhưng `*Topic` gồm cả `DeleteTopic`, còn tài nguyên thì khớp mọi topic.


        ARN của topic kết thúc bằng `topic/CLUSTER/UUID/NAME`. Dùng `*` cho UUID giúp policy vẫn đúng khi bạn tạo lại
        cluster.
    task:
      en: Edit `checkout.json`, so that the role can only describe and write to `orders`. Attach it again.
      vi: Sửa `checkout.json` để vai trò chỉ được mô tả và ghi vào `orders`. Sau đó gắn lại policy.
    hint:
      en: >-
        Change `*Topic` to `DescribeTopic`, and the last `*` of the topic ARN to `orders`. Then attach and test it:


        `sh attach.sh checkout`


        `sh can.sh checkout WriteData topic payments`
      vi: >-
        Đổi `*Topic` thành `DescribeTopic`, và dấu `*` cuối trong ARN của topic thành `orders`. Rồi gắn và kiểm tra:


        `sh attach.sh checkout`


        `sh can.sh checkout WriteData topic payments`
    page: security
    check:
      - {shell: sh can.sh checkout WriteData topic payments, fails: denied}
      - {shell: sh can.sh checkout WriteData topic refunds, fails: denied}
      - {shell: sh can.sh checkout DeleteTopic topic orders, fails: denied}
      - {shell: sh can.sh checkout ReadData topic orders, fails: denied}
      - shell: sh can.sh checkout WriteData topic orders
      - shell: echo order-3 | sh as.sh checkout produce orders
    solution:
      - shell: |
          echo '{"Version": "2012-10-17", "Statement": [
            {"Effect": "Allow",
             "Action": ["kafka-cluster:Connect", "kafka-cluster:WriteDataIdempotently"],
             "Resource": "arn:aws:kafka:us-east-1:000000000000:cluster/shop/*"},
            {"Effect": "Allow",
             "Action": ["kafka-cluster:DescribeTopic", "kafka-cluster:WriteData"],
             "Resource": "arn:aws:kafka:us-east-1:000000000000:topic/shop/*/orders"}]}' > checkout.json
          sh attach.sh checkout
    measure:
      - label:
          en: Writing to orders
          vi: Ghi vào orders
        shell: echo order-4 | sh as.sh checkout produce orders
      - label:
          en: Writing to payments
          vi: Ghi vào payments
        shell: |
          if error=$(echo hi | sh as.sh checkout produce payments 2>&1); then exit 1; fi
          echo "${error%%.*}."
        timeout: 10s
        until: success

  - title:
      en: A consumer needs its group
      vi: Consumer cần quyền trên group
    text:
      en: >-
        The role `billing` has `Connect`, `DescribeTopic` and `ReadData`, but its consumer fails with
        GROUP_AUTHORIZATION_FAILED. A consumer group is a resource with its own ARN. Its actions are `DescribeGroup`,
        `AlterGroup` and `DeleteGroup`.
      vi: >-
        Vai trò `billing` có `Connect`, `DescribeTopic` và `ReadData`, nhưng consumer của nó báo lỗi
        GROUP_AUTHORIZATION_FAILED. Consumer group là một tài nguyên có ARN riêng. Các action của nó là `DescribeGroup`,
        `AlterGroup` và `DeleteGroup`.
    task:
      en: >-
        Add the one missing action to `billing.json`, and attach it:


        `sh attach.sh billing`
      vi: >-
        Thêm đúng một action còn thiếu vào `billing.json` rồi gắn policy:


        `sh attach.sh billing`
    hint:
      en: >-
        Joining a group and committing offsets both alter it. To try the consumer:


        `sh as.sh billing consume orders --group billing -n 1`
      vi: >-
        Tham gia group và commit offset đều làm thay đổi (alter) group. Để thử consumer:


        `sh as.sh billing consume orders --group billing -n 1`
    page: security
    check:
      - shell: sh can.sh billing AlterGroup group billing
      - shell: sh can.sh billing DescribeGroup group billing
      - {shell: sh can.sh billing DeleteGroup group billing, fails: denied}
      - {shell: sh can.sh billing AlterGroup group shipping, fails: denied}
    solution:
      - shell: |
          echo '{"Version": "2012-10-17", "Statement": [
            {"Effect": "Allow",
             "Action": ["kafka-cluster:DescribeGroup", "kafka-cluster:AlterGroup"],
             "Resource": "arn:aws:kafka:us-east-1:000000000000:group/shop/*/billing"}]}' > billing.json
          sh attach.sh billing
    measure:
      - label:
          en: The group billing reads
          vi: Group billing đọc được
        shell: echo order-5 | ripariumctl produce orders && sh as.sh billing consume orders --group billing -n 1
        until: success

  - title:
      en: Create a Serverless cluster
      vi: Tạo một cluster Serverless
    text:
      en: >-
        For a **provisioned** cluster, you choose the brokers' type, number and configuration. For **MSK Serverless**,
        you choose only a name and a network, and AWS scales it. Each partition takes up to 5 MB/s in and 10 MB/s out.
      vi: >-
        Với cluster **cấp trước** (provisioned), bạn chọn loại, số lượng và cấu hình broker. Với **MSK Serverless**, bạn chỉ
        chọn tên và mạng, còn AWS lo việc co giãn. Mỗi partition nhận tối đa 5 MB/s vào và 10 MB/s ra.
    predict:
      question:
        en: How can clients sign in to a Serverless cluster?
        vi: Client đăng nhập vào cluster Serverless bằng cách nào?
      choices:
        - en: Only with IAM
          vi: Chỉ bằng IAM
        - en: With IAM or SCRAM
          vi: Bằng IAM hoặc SCRAM
        - en: With IAM, SCRAM or mTLS
          vi: Bằng IAM, SCRAM hoặc mTLS
      answer: 1
      explanation:
        en: >-
          Serverless has one bootstrap address, on the IAM port, and no Kafka ACLs. Clients that need passwords or
          certificates need a provisioned cluster.
        vi: >-
          Serverless chỉ có một địa chỉ bootstrap ở cổng IAM, và không có ACL của Kafka. Client cần mật khẩu hoặc
          chứng chỉ phải dùng cluster cấp trước.
    task:
      en: >-
        Read `serverless.json`, and create that cluster in the lab's account:


        `ripariumctl aws call kafka CreateClusterV2 "$(cat serverless.json)"`
      vi: >-
        Đọc `serverless.json` rồi tạo cluster đó trong tài khoản của bài:


        `ripariumctl aws call kafka CreateClusterV2 "$(cat serverless.json)"`
    hint:
      en: >-
        `aws kafka create-cluster-v2` with `--serverless` works too. The cluster is local and free, and is deleted with
        the lab.
      vi: >-
        Bạn cũng có thể dùng `aws kafka create-cluster-v2` với `--serverless`. Cluster chạy trên máy bạn, không tốn phí và
        bị xóa khi rời bài.
    check:
      - shell: ripariumctl aws call kafka ListClustersV2 clusterTypeFilter=SERVERLESS
        until: $.clusterInfoList[0].state == "ACTIVE"
    solution:
      - shell: ripariumctl aws call kafka CreateClusterV2 "$(cat serverless.json)"
    measure:
      - label:
          en: All its bootstrap brokers
          vi: Toàn bộ bootstrap broker của cluster
        shell: |
          list=$(ripariumctl aws call kafka ListClustersV2 clusterTypeFilter=SERVERLESS)
          arn=${list#*'"clusterArn":"'}
          ripariumctl aws call kafka GetBootstrapBrokers clusterArn="${arn%%\"*}" | tr '{}"' ' '

  - title:
      en: Compare the bills
      vi: So sánh hóa đơn
    text:
      en: >-
        Provisioned MSK bills broker-hours and storage. Serverless bills cluster-hours, partition-hours, traffic and
        storage. **Kinesis Data Streams** is AWS's own service, with shards instead of partitions, and without Kafka's
        API.


        This cluster receives only 20 small records a second.
      vi: >-
        MSK cấp trước tính phí theo giờ broker và dung lượng. Serverless tính theo giờ cluster, giờ partition, lưu lượng và
        dung lượng. **Kinesis Data Streams** là dịch vụ riêng của AWS, dùng shard thay cho partition và không có API
        Kafka.


        Cluster này chỉ nhận 20 bản ghi nhỏ mỗi giây.
    setup:
      - run: topic create answer -p 1 --if-not-exists
    predict:
      question:
        en: What does MSK Serverless cost for a month of that?
        vi: Với lưu lượng đó, MSK Serverless tốn bao nhiêu mỗi tháng?
      choices:
        - en: Under 10 dollars
          vi: Dưới 10 đô la
        - en: Over 500 dollars
          vi: Trên 500 đô la
      answer: 2
      explanation:
        en: >-
          Even an idle Serverless cluster costs 0.75 dollars an hour in us-east-1. It saves you capacity planning, but
          does not scale to zero. Kinesis tends to be cheapest for small streams, and provisioned MSK for heavy, steady
          ones.
        vi: >-
          Ngay cả khi không có tải, cluster Serverless vẫn tốn 0,75 đô la mỗi giờ ở us-east-1. Nó giúp bạn khỏi tính toán
          năng lực, nhưng chi phí không giảm về 0. Kinesis thường rẻ nhất với luồng nhỏ, còn MSK cấp trước rẻ nhất với
          tải lớn và đều.
    task:
      en: Run `ripariumctl cost`. Produce the name of the cheapest option to the topic `answer`.
      vi: Chạy `ripariumctl cost`. Ghi tên phương án rẻ nhất vào topic `answer`.
    hint:
      en: >-
        `--details` shows the items of each bill. Use **Produce…** on the topic, or:


        `echo NAME | ripariumctl produce answer`
      vi: >-
        `--details` liệt kê các khoản của từng hóa đơn. Dùng **Ghi…** trên topic, hoặc:


        `echo NAME | ripariumctl produce answer`
    page: topics
    check:
      - shell: ripariumctl consume answer -o json | tr A-Z a-z
        until: $.value ~ "kinesis" && !($.value ~ "demand")
    solution:
      - {run: cost, until: success}
      - shell: echo Kinesis provisioned | ripariumctl produce answer
    measure:
      - label:
          en: Provisioned MSK, USD a month
          vi: MSK cấp trước, USD mỗi tháng
        shell: ripariumctl cost | while read -r row; do case $row in Provisioned*) echo "${row##* }" ;; esac; done
      - label:
          en: MSK Serverless
          vi: MSK Serverless
        shell: ripariumctl cost | while read -r row; do case $row in Serverless*) echo "${row##* }" ;; esac; done
      - label:
          en: Kinesis provisioned
          vi: Kinesis cấp trước
        shell: ripariumctl cost | while read -r row; do case $row in Kinesis?prov*) echo "${row##* }" ;; esac; done
