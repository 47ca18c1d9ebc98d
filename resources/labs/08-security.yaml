version: 1
name: security
preset: ha
topics:
  - {name: orders, partitions: 1, replication_factor: 3}
  - {name: salaries, partitions: 1, replication_factor: 3}

lab:
  title:
    en: TLS, SCRAM, mTLS and ACLs
    vi: TLS, SCRAM, mTLS và ACL
  summary:
    en: Lock down an open cluster, and see a client denied and then allowed.
    vi: Siết chặt một cluster đang mở, rồi xem một client bị từ chối và sau đó được cho phép.
  minutes: 14
  files:
    read-as-billing.sh: |
      # Prints the first record of the topic $1, as read with a certificate for CN=billing.
      if [ ! -d lab-client ]; then
        ripariumctl certificate issue --name CN=billing --out lab-client > /dev/null 2>&1
        ripariumctl client-config --certificate lab-client/billing.pem --out lab-client > /dev/null 2>&1
      fi
      ripariumctl consume "$1" --max-messages 1 --command-config lab-client/client.properties 2> error.txt ||
        { cut -d . -f 1 error.txt; exit 1; }
  questions:
    - question:
        en: A team wants to control access to topics on MSK without maintaining Kafka ACLs. What should it use?
        vi: >-
          Một nhóm muốn kiểm soát quyền truy cập topic trên MSK mà không phải quản lý ACL của Kafka. Họ nên dùng gì?
      choices:
        - en: SASL/SCRAM with Secrets Manager
          vi: SASL/SCRAM với Secrets Manager
        - en: Mutual TLS with AWS Private CA
          vi: mTLS với AWS Private CA
        - en: IAM access control
          vi: Kiểm soát truy cập bằng IAM
        - en: Security groups
          vi: Security group
      answer: 3
      explanation:
        en: >-
          IAM both authenticates and authorizes, and ACLs have no effect on its identities. SCRAM and mTLS only
          authenticate. Security groups know addresses and ports, but not topics.
        vi: >-
          IAM vừa xác thực vừa phân quyền, và ACL không có tác dụng với danh tính IAM. SCRAM và mTLS chỉ xác thực.
          Security group chỉ biết địa chỉ và cổng chứ không biết topic.
    - question:
        en: >-
          The private key of a client's certificate has leaked. What keeps its holder away from your topics on MSK?
        vi: >-
          Khóa riêng của một chứng chỉ client bị lộ. Cách nào ngăn người giữ khóa truy cập các topic của bạn trên
          MSK?
      choices:
        - en: A Deny ACL for its subject
          vi: ACL từ chối cho chủ thể của chứng chỉ
        - en: Revoking it in AWS Private CA
          vi: Thu hồi nó trong AWS Private CA
        - en: A new certificate for the same subject
          vi: Cấp chứng chỉ mới cho cùng chủ thể
        - en: Rotating the cluster's KMS key
          vi: Xoay vòng khóa KMS của cluster
      answer: 1
      explanation:
        en: >-
          MSK does not check certificate revocation lists, so the certificate works until it expires. A Deny ACL
          overrides every Allow. Give the real client a certificate with another subject.
        vi: >-
          MSK không kiểm tra danh sách thu hồi, nên chứng chỉ vẫn dùng được đến khi hết hạn. ACL từ chối luôn thắng
          mọi ACL cho phép. Hãy cấp cho client thật một chứng chỉ với chủ thể khác.
    - question:
        en: Which statement about encryption at rest on MSK is true?
        vi: Phát biểu nào về mã hóa khi lưu trữ trên MSK là đúng?
      choices:
        - en: It is off unless you supply a KMS key
          vi: Nó tắt nếu bạn không cung cấp khóa KMS
        - en: Consumers need kms:Decrypt
          vi: Consumer cần quyền kms:Decrypt
        - en: You enable it for each topic
          vi: Bạn bật nó cho từng topic
        - en: It is always on, and invisible to clients
          vi: Nó luôn bật và trong suốt với client
      answer: 4
      explanation:
        en: >-
          MSK encrypts its storage with an AWS managed key, or with the KMS key that you name when you create the
          cluster. That protects the disks. It replaces neither TLS nor access control.
        vi: >-
          MSK mã hóa nơi lưu trữ bằng khóa do AWS quản lý, hoặc bằng khóa KMS bạn chỉ định khi tạo cluster. Điều đó bảo vệ
          ổ đĩa, chứ không thay thế được TLS hay kiểm soát truy cập.

steps:
  - title:
      en: Close the plaintext port
      vi: Đóng cổng plaintext
    text:
      en: >-
        Anybody who reaches port 9092 can read this cluster. MSK always encrypts its disks with KMS, but that does not
        stop a client.


        It has three kinds of authentication, all over TLS: client certificates (**mTLS**) on port 9094, passwords
        (**SCRAM**) on 9096, and **IAM** on 9098.
      vi: >-
        Bất kỳ ai kết nối được tới cổng 9092 đều đọc được cluster này. MSK luôn mã hóa đĩa bằng KMS, nhưng điều đó không
        chặn được client.


        MSK có ba kiểu xác thực, đều chạy trên TLS: chứng chỉ client (**mTLS**) ở cổng 9094, mật khẩu (**SCRAM**) ở
        9096 và **IAM** ở 9098.
    setup:
      - {run: produce orders, input: order-1}
      - {run: produce salaries, input: ceo=900000}
    predict:
      question:
        en: Plaintext is turned off. What happens to a client that still uses port 9092?
        vi: Plaintext bị tắt. Điều gì xảy ra với client vẫn dùng cổng 9092?
      choices:
        - en: It is redirected to TLS
          vi: Nó được chuyển hướng sang TLS
        - en: It cannot connect
          vi: Nó không kết nối được
        - en: It can read, but not write
          vi: Nó đọc được nhưng không ghi được
      answer: 2
      explanation:
        en: >-
          Each listener has its own port and bootstrap string. In production, add the new listeners first, move the
          clients, and only then close the old one.
        vi: >-
          Mỗi listener có cổng và chuỗi bootstrap riêng. Trên môi trường thật, hãy thêm listener mới trước, chuyển client
          sang, rồi mới đóng listener cũ.
    task:
      en: Enable SCRAM and TLS with client certificates, and turn plaintext off.
      vi: Bật SCRAM và TLS kèm chứng chỉ client, đồng thời tắt plaintext.
    hint:
      en: >-
        On **Security → Listeners**, switch the listeners, set **Client certificates** to **required**, turn on
        **Inter-broker TLS** and click **Apply**.


        In a terminal: `ripariumctl listeners mtls,scram`
      vi: >-
        Ở **Bảo mật → Listener**, bật tắt các listener, đặt **Chứng chỉ client** là **bắt buộc**, bật **TLS giữa
        các broker** rồi bấm **Áp dụng**.


        Trong terminal: `ripariumctl listeners mtls,scram`
    page: security
    check:
      - run: status
        until: $.cluster.listeners.mtls && $.cluster.listeners.scram && !$.cluster.listeners.plaintext && $.health == "healthy"
    solution:
      - run: listeners mtls,scram
    measure:
      - label:
          en: Connecting to port 9092
          vi: Kết nối tới cổng 9092
        shell: ripariumctl topic list --bootstrap-server "$KAFKA_BOOTSTRAP_SERVERS"
        fails: refused
        until: success
        timeout: 20s

  - title:
      en: Add a SCRAM user
      vi: Thêm người dùng SCRAM
    text:
      en: >-
        The shop will log in with a password, and becomes the **principal** `User:shop`.


        MSK supports only SCRAM-SHA-512. Each user is a secret in Secrets Manager, whose name starts with `AmazonMSK_`
        and which is encrypted with your own KMS key.
      vi: >-
        Ứng dụng cửa hàng sẽ đăng nhập bằng mật khẩu và trở thành **principal** `User:shop`.


        MSK chỉ hỗ trợ SCRAM-SHA-512. Mỗi người dùng là một secret trong Secrets Manager, có tên bắt đầu bằng
        `AmazonMSK_` và được mã hóa bằng khóa KMS của riêng bạn.
    task:
      en: Create the SCRAM user `shop`, without any ACLs.
      vi: Tạo người dùng SCRAM `shop`, chưa kèm ACL nào.
    hint:
      en: >-
        On the **Users** tab, click **Add user…**. Do not enter a topic yet.


        In a terminal: `ripariumctl user add shop`
      vi: >-
        Ở thẻ **Người dùng**, bấm **Thêm người dùng…**. Đừng nhập topic vội.


        Trong terminal: `ripariumctl user add shop`
    page: security
    check:
      - run: user list
        until: $[*].user == "shop"
    solution:
      - run: user add shop
    measure:
      - label:
          en: Bootstrap servers for SCRAM
          vi: Địa chỉ bootstrap cho SCRAM
        run: status
        show: $.cluster.listeners.scram

  - title:
      en: Issue a client certificate
      vi: Cấp chứng chỉ client
    text:
      en: >-
        Billing will use mTLS. Its principal is the subject of its certificate: `User:CN=billing`. On MSK, AWS Private
        CA issues such certificates.


        From now on, the lab connects with that subject after each task.
      vi: >-
        Ứng dụng thanh toán sẽ dùng mTLS. Principal của nó là chủ thể của chứng chỉ: `User:CN=billing`. Trên MSK, các
        chứng chỉ này do AWS Private CA cấp.


        Từ đây, sau mỗi nhiệm vụ, bài thực hành sẽ kết nối bằng chủ thể đó.
    predict:
      question:
        en: There are no ACLs yet. With MSK's defaults, what can billing read?
        vi: Chưa có ACL nào. Với mặc định của MSK, billing đọc được gì?
      choices:
        - en: Every topic
          vi: Mọi topic
        - en: Only the topics that it created
          vi: Chỉ các topic do nó tạo
        - en: Nothing
          vi: Không gì cả
      answer: 1
      explanation:
        en: >-
          Authentication only says who a client is. MSK sets `allow.everyone.if.no.acl.found=true`, so a resource
          without ACLs is open to all. Apache Kafka's default is false.
        vi: >-
          Xác thực chỉ cho biết client là ai. MSK đặt `allow.everyone.if.no.acl.found=true`, nên tài nguyên chưa có
          ACL thì mở cho tất cả. Mặc định của Apache Kafka là false.
    task:
      en: Issue a client certificate for `CN=billing`.
      vi: Cấp một chứng chỉ client cho `CN=billing`.
    hint:
      en: >-
        On the **Certificates** tab, click **Issue certificate…**.


        In a terminal: `ripariumctl certificate issue --name CN=billing --out billing`
      vi: >-
        Ở thẻ **Chứng chỉ**, bấm **Cấp chứng chỉ…**.


        Trong terminal: `ripariumctl certificate issue --name CN=billing --out billing`
    page: security
    check:
      - run: certificate list
        until: $[*].subject == "CN=billing"
    solution:
      - run: certificate issue --name CN=billing --out billing
    measure:
      - label:
          en: Billing reads orders
          vi: billing đọc orders
        shell: sh read-as-billing.sh orders
      - label:
          en: Billing reads salaries
          vi: billing đọc salaries
        shell: sh read-as-billing.sh salaries

  - title:
      en: Add the first ACL
      vi: Thêm ACL đầu tiên
    text:
      en: An **ACL** allows or denies one principal an operation on a resource, such as a topic or a group.
      vi: >-
        Một **ACL** cho phép hoặc từ chối một principal thực hiện một thao tác trên một tài nguyên, chẳng hạn topic
        hay group.
    predict:
      question:
        en: You allow shop to write to orders. What changes for billing?
        vi: Bạn cho phép shop ghi vào orders. Với billing thì điều gì thay đổi?
      choices:
        - en: Nothing, as the ACL does not name it
          vi: Không gì cả, vì ACL không nhắc đến nó
        - en: It loses access to every topic
          vi: Nó mất quyền với mọi topic
        - en: It loses access to orders only
          vi: Nó chỉ mất quyền với orders
      answer: 3
      explanation:
        en: >-
          The first ACL on a resource closes it to everybody else, for all operations. Billing gets
          `TOPIC_AUTHORIZATION_FAILED`. Topics without ACLs stay open.
        vi: >-
          ACL đầu tiên trên một tài nguyên sẽ đóng nó với mọi principal khác, ở mọi thao tác. billing nhận lỗi
          `TOPIC_AUTHORIZATION_FAILED`. Các topic chưa có ACL vẫn mở.
    task:
      en: Allow `User:shop`, and nobody else, to write to `orders`.
      vi: Cho phép duy nhất `User:shop` ghi vào `orders`.
    hint:
      en: >-
        On the **ACLs** tab, click **Allow access…** and choose **Producer**. Leave **Keep access for all other
        principals** off.


        In a terminal: `ripariumctl acl allow --principal shop --operation write --topic orders`
      vi: >-
        Ở thẻ **ACL**, bấm **Cho phép truy cập…** rồi chọn **Producer**. Đừng bật **Giữ quyền cho mọi principal
        khác**.


        Trong terminal: `ripariumctl acl allow --principal shop --operation write --topic orders`
    page: security
    check:
      - run: acl test --principal User:shop --operation write --topic orders
        until: $.allowed
      - run: acl test --principal User:stranger --operation write --topic orders
        until: $.allowed == false
    solution:
      - run: acl allow --principal User:shop --operation write --topic orders
    measure:
      - label:
          en: Billing reads orders
          vi: billing đọc orders
        shell: sh read-as-billing.sh orders
        fails: Not authorized
      - label:
          en: Billing reads salaries
          vi: billing đọc salaries
        shell: sh read-as-billing.sh salaries

  - title:
      en: Let billing back in
      vi: Cấp lại quyền cho billing
    text:
      en: >-
        The **Denied** tab shows the request that has just failed. A consumer needs the operation Read on two
        resources: its topic and its group.
      vi: >-
        Thẻ **Bị từ chối** cho thấy yêu cầu vừa thất bại. Consumer cần thao tác Read trên hai tài nguyên: topic và
        group của nó.
    task:
      en: Allow `User:CN=billing` to read `orders` in the group `billing`.
      vi: Cho phép `User:CN=billing` đọc `orders` trong group `billing`.
    hint:
      en: >-
        On the **ACLs** tab, click **Allow access…** and choose **Consumer**. The principal includes `CN=`.


        In a terminal: `ripariumctl acl allow --principal User:CN=billing --operation read --topic orders --group
        billing`
      vi: >-
        Ở thẻ **ACL**, bấm **Cho phép truy cập…** rồi chọn **Consumer**. Principal gồm cả phần `CN=`.


        Trong terminal: `ripariumctl acl allow --principal User:CN=billing --operation read --topic orders --group
        billing`
    page: security
    check:
      - run: acl test --principal User:CN=billing --operation read --topic orders
        until: $.allowed
      - run: acl test --principal User:CN=billing --operation read --group billing
        until: $.allowed && !($.reason ~ "allow.everyone")
    solution:
      - run: acl allow --principal User:CN=billing --operation read --topic orders --group billing
    measure:
      - label:
          en: Billing reads orders
          vi: billing đọc orders
        shell: sh read-as-billing.sh orders

  - title:
      en: Deny by default
      vi: Mặc định từ chối
    text:
      en: >-
        Every client can still read `salaries`, and even change the ACLs. One broker config closes all resources that
        have no ACL.


        On MSK, first give an administrator ACLs on the cluster, or you lock yourself out. Here you are a super user.
      vi: >-
        Mọi client vẫn đọc được `salaries`, thậm chí sửa được ACL. Chỉ một cấu hình broker là đủ để đóng mọi tài
        nguyên chưa có ACL.


        Trên MSK, hãy cấp ACL trên cluster cho quản trị viên trước, nếu không bạn sẽ tự khóa mình ở ngoài. Ở đây bạn là
        super user.
    task:
      en: Set `allow.everyone.if.no.acl.found` to `false`.
      vi: Đặt `allow.everyone.if.no.acl.found` thành `false`.
    hint:
      en: >-
        On the **ACLs** tab, turn on **Deny by default**. A rolling restart follows.


        In a terminal: `ripariumctl config set --rolling allow.everyone.if.no.acl.found=false`
      vi: >-
        Ở thẻ **ACL**, bật **Mặc định từ chối**. Sau đó các broker sẽ khởi động lại luân phiên.


        Trong terminal: `ripariumctl config set --rolling allow.everyone.if.no.acl.found=false`
    page: security
    check:
      # Broker 3 restarts last.
      - run: config describe broker 3 allow.everyone.if.no.acl.found
        until: $[0].value == "false"
      - run: status
        until: $.health == "healthy"
    solution:
      - run: config set --rolling allow.everyone.if.no.acl.found=false
    measure:
      - label:
          en: Billing reads orders
          vi: billing đọc orders
        shell: sh read-as-billing.sh orders
      - label:
          en: Billing reads salaries
          vi: billing đọc salaries
        shell: sh read-as-billing.sh salaries
        fails: Not authorized
