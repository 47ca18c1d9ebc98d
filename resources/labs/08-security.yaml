version: 1
name: security
preset: ha
topics:
  - {name: orders, partitions: 1, replication_factor: 3}
  - {name: salaries, partitions: 1, replication_factor: 3}

lab:
  title: TLS, SCRAM, mTLS and ACLs
  summary: Lock down an open cluster, and see a client denied and then allowed.
  minutes: 14
  aws: true
  files:
    read-as-billing.sh: |
      # Prints the first record of the topic $1, as read with a certificate for CN=billing.
      if [ ! -d lab-client ]; then
        ripariumctl certificate issue --name CN=billing --out lab-client > /dev/null 2>&1
        ripariumctl client config --certificate lab-client/billing.pem --out lab-client > /dev/null 2>&1
      fi
      ripariumctl consume "$1" --max-messages 1 --command-config lab-client/client.properties 2> error.txt ||
        { cut -d . -f 1 error.txt; exit 1; }
    field.sh: |
      # Usage: COMMAND | sh field.sh NAME
      # Prints the first string of that name in a JSON response.
      grep -o "\"$1\":\"[^\"]*" | head -n 1 | cut -d '"' -f 4
  questions:
    - question: A team wants to control access to topics on MSK without maintaining Kafka ACLs. What should it use?
      choices:
        - SASL/SCRAM with Secrets Manager
        - Mutual TLS with AWS Private CA
        - IAM access control
        - Security groups
      answer: 3
      explanation: >-
        IAM both authenticates and authorizes, and ACLs have no effect on its identities. SCRAM and mTLS only
        authenticate. Security groups know addresses and ports, but not topics.
    - question: >-
        The private key of a client's certificate has leaked. What keeps its holder away from your topics on MSK?
      choices:
        - A Deny ACL for its subject
        - Revoking it in AWS Private CA
        - A new certificate for the same subject
        - Rotating the cluster's KMS key
      answer: 1
      explanation: >-
        MSK does not check certificate revocation lists, so the certificate works until it expires. A Deny ACL overrides
        every Allow. Give the real client a certificate with another subject.
    - question: Which statement about encryption at rest on MSK is true?
      choices:
        - It is off unless you supply a KMS key
        - Consumers need kms:Decrypt
        - You enable it for each topic
        - It is always on, and invisible to clients
      answer: 4
      explanation: >-
        MSK encrypts its storage with an AWS managed key, or with the KMS key that you name when you create the cluster.
        That protects the disks. It replaces neither TLS nor access control.

steps:
  - title: Close the plaintext port
    text: >-
      Anybody who reaches port 9092 can read this cluster. MSK always encrypts its disks with KMS, but that does not
      stop a client.


      It has three kinds of authentication, all over TLS: client certificates (**mTLS**) on port 9094, passwords
      (**SCRAM**) on 9096, and **IAM** on 9098.
    setup:
      - {run: produce orders, input: order-1}
      - {run: produce salaries, input: ceo=900000}
    predict:
      question: Plaintext is turned off. What happens to a client that still uses port 9092?
      choices:
        - It is redirected to TLS
        - It cannot connect
        - It can read, but not write
      answer: 2
      explanation: >-
        Each listener has its own port and bootstrap string. In production, add the new listeners first, move the
        clients, and only then close the old one.
    task: Enable SCRAM and TLS with client certificates, and turn plaintext off.
    hint: >-
      On **Security → Access**, switch the listeners, set **Client certificates** to **required** and
      click **Apply**.
    page: security
    check:
      - run: status
        until: >-
          $.cluster.listeners.mtls && $.cluster.listeners.scram && !$.cluster.listeners.plaintext && $.ready == true
    compare:
      - label: Open listeners
        wanted: mtls, scram, aws_endpoint
        run: status
        show: $.access.entry_points[*].name
    mistakes:
      - say: The plaintext listener is still on, so clients can bypass authentication.
        run: status
        until: $.cluster.listeners.scram && $.cluster.listeners.plaintext && $.ready == true
      - say: TLS alone only encrypts. Set **Client certificates** to **required**.
        run: status
        until: $.cluster.listeners.tls && !$.cluster.listeners.mtls
    solution:
      - run: cluster listeners mtls,scram
    measure:
      - label: Connecting to port 9092
        shell: ripariumctl topic list --bootstrap-server "$KAFKA_BOOTSTRAP_SERVERS"
        fails: refused
        until: success
        timeout: 20s

  - title: Add a SCRAM user
    text: >-
      The shop will log in with a password, and becomes the **principal** `User:shop`.


      MSK supports only SCRAM-SHA-512. Each user is a secret in Secrets Manager, whose name starts with `AmazonMSK_` and
      which is encrypted with your own KMS key.
    task: Create the secret `AmazonMSK_shop` for the user `shop`, and associate it with the cluster.
    hint: On **Amazon MSK → Manage → SCRAM secrets**, click **New secret…**. Then select the secret and click **Associate**.
    page: msk-secrets
    check:
      - {shell: ripariumctl aws call kafka ListScramSecrets clusterArn="$MSK_CLUSTER_ARN", until: '$.secretArnList[0]'}
      - {run: user list, until: '$[*].user == "shop"'}
    compare:
      - label: Secrets
        wanted: AmazonMSK_shop
        shell: ripariumctl aws call secretsmanager ListSecrets
        show: $.SecretList[*].Name
      - label: Associated secret
        wanted: AmazonMSK_shop
        shell: ripariumctl aws call kafka ListScramSecrets clusterArn="$MSK_CLUSTER_ARN"
        show: $.secretArnList[*]
      - label: SCRAM users
        wanted: shop
        run: user list
        show: $[*].user
    mistakes:
      - say: MSK accepts only a secret whose name starts with `AmazonMSK_`.
        shell: ripariumctl aws call secretsmanager ListSecrets
        until: $.SecretList[0] && !($.SecretList[*].Name ~ "AmazonMSK_")
      - say: MSK cannot read a secret with the default key. Use a customer managed KMS key.
        shell: ripariumctl aws call secretsmanager ListSecrets
        until: $.SecretList[0] && !$.SecretList[*].KmsKeyId
      - say: You added the user with Kafka's API. On MSK, users come from Secrets Manager.
        shell: |
          ripariumctl user list | grep -qw shop
          ripariumctl aws call secretsmanager ListSecrets
        until: '!$.SecretList[0]'
    solution:
      - shell: |
          key=$(ripariumctl aws call kms CreateKey | sh field.sh Arn)
          echo "{\"username\": \"shop\", \"password\": \"$(head -c 18 /dev/urandom | base64)\"}" > shop.json
          ripariumctl aws call secretsmanager CreateSecret Name=AmazonMSK_shop KmsKeyId="$key" SecretString=file://shop.json
      - shell: |
          arn=$(ripariumctl aws call secretsmanager DescribeSecret SecretId=AmazonMSK_shop | sh field.sh ARN)
          ripariumctl aws call kafka BatchAssociateScramSecret clusterArn="$MSK_CLUSTER_ARN" "{\"secretArnList\": [\"$arn\"]}"
    measure:
      - label: Associated secret
        shell: ripariumctl aws call kafka ListScramSecrets clusterArn="$MSK_CLUSTER_ARN"
        show: $.secretArnList[0]
      - label: Bootstrap servers for SCRAM
        run: status
        show: $.cluster.listeners.scram

  - title: Issue a client certificate
    text: >-
      Billing will use mTLS. Its principal is the subject of its certificate: `User:CN=billing`. On MSK, AWS Private CA
      issues such certificates.


      From now on, the lab connects with that subject after each task.
    predict:
      question: There are no ACLs yet. With MSK's defaults, what can billing read?
      choices:
        - Every topic
        - Only the topics that it created
        - Nothing
      answer: 1
      explanation: >-
        Authentication only says who a client is. MSK sets `allow.everyone.if.no.acl.found=true`, so a resource without
        ACLs is open to all. Apache Kafka's default is false.
    task: Issue a client certificate for `CN=billing`.
    hint: On the **Certificates and keys** tab, click **Issue certificate…**.
    page: certificates
    check:
      - {run: certificate list, until: '$[*].subject == "CN=billing"'}
    compare:
      - label: Subjects of the certificates
        wanted: CN=billing
        run: certificate list
        show: $[*].subject
    solution:
      - run: certificate issue --name CN=billing --out billing
    measure:
      - label: Billing reads orders
        shell: sh read-as-billing.sh orders
      - label: Billing reads salaries
        shell: sh read-as-billing.sh salaries

  - title: Add the first ACL
    text: An **ACL** allows or denies one principal an operation on a resource, such as a topic or a group.
    predict:
      question: You allow shop to write to orders. What changes for billing?
      choices:
        - Nothing, as the ACL does not name it
        - It loses access to every topic
        - It loses access to orders only
      answer: 3
      explanation: >-
        The first ACL on a resource closes it to everybody else, for all operations. Billing gets
        `TOPIC_AUTHORIZATION_FAILED`. Topics without ACLs stay open.
    task: Allow `User:shop`, and nobody else, to write to `orders`.
    hint: >-
      On the **ACLs** tab, click **Allow access…** and choose **Producer**. Leave **Keep access for all
      others** off.
    page: acls
    check:
      - {run: 'acl test --principal User:shop --operation write --topic orders', until: $.allowed}
      - {run: 'acl test --principal User:stranger --operation write --topic orders', until: $.allowed == false}
    compare:
      - label: Shop may write to orders
        wanted: 'true'
        run: acl test --principal User:shop --operation write --topic orders
        show: $.allowed
      - label: Others may write to orders
        wanted: 'false'
        run: acl test --principal User:stranger --operation write --topic orders
        show: $.allowed
    mistakes:
      - say: An ACL for `User:*` keeps the topic open to everybody. Remove it.
        run: acl list
        until: $[*].principal == "User:*"
    solution:
      - run: acl allow --principal User:shop --operation write --topic orders
    measure:
      - label: Billing reads orders
        shell: sh read-as-billing.sh orders
        fails: Not authorized
      - label: Billing reads salaries
        shell: sh read-as-billing.sh salaries

  - title: Let billing back in
    text: >-
      Billing is now locked out of `orders`. A consumer needs the operation Read on two resources: its topic and its
      group.
    task: Allow `User:CN=billing` to read `orders` in the group `billing`.
    hint: On the **ACLs** tab, click **Allow access…** and choose **Consumer**. The principal includes `CN=`.
    page: acls
    check:
      - {run: 'acl test --principal User:CN=billing --operation read --topic orders', until: $.allowed}
      - run: acl test --principal User:CN=billing --operation read --group billing
        until: $.allowed && !($.reason ~ "allow.everyone")
    compare:
      - label: Billing may read orders
        wanted: 'true'
        run: acl test --principal User:CN=billing --operation read --topic orders
        show: $.allowed
      - label: Access to the group
        wanted: allowed by an ACL
        run: acl test --principal User:CN=billing --operation read --group billing
        show: $.reason
    mistakes:
      - say: '`User:billing` would be a SCRAM user. A certificate''s principal is its whole subject: `User:CN=billing`.'
        run: acl list
        until: $[*].principal == "User:billing" && !($[*].principal == "User:CN=billing")
    solution:
      - run: acl allow --principal User:CN=billing --operation read --topic orders --group billing
    measure:
      - label: Billing reads orders
        shell: sh read-as-billing.sh orders

  - title: Deny by default
    text: >-
      Every client can still read `salaries`, and even change the ACLs. One broker config closes all resources that have
      no ACL.


      On MSK, first give an administrator ACLs on the cluster, or you lock yourself out. Here you are a super user.
    task: Set `allow.everyone.if.no.acl.found` to `false`.
    hint: In **Access settings**, check **Deny by default** and click **Apply**. A rolling restart follows.
    page: security
    check:
      # Broker 3 restarts last.
      - {run: config describe broker 3 allow.everyone.if.no.acl.found, until: '$[0].value == "false"'}
      - {run: status, until: $.ready == true}
    compare:
      - label: allow.everyone.if.no.acl.found
        wanted: 'false'
        run: config describe broker 3 allow.everyone.if.no.acl.found
        show: $[0].value
    mistakes:
      - say: A DENY ACL closes only the resources that it names. Remove it, and change the default.
        run: acl list
        until: $[*].permission ~ "deny"
    solution:
      - run: config set --rolling allow.everyone.if.no.acl.found=false
    measure:
      - label: Billing reads orders
        shell: sh read-as-billing.sh orders
      - label: Billing reads salaries
        shell: sh read-as-billing.sh salaries
        fails: Not authorized
