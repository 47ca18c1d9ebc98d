version: 1
name: iam
preset: ha
listeners: {plaintext: false, iam: true}
topics:
  - {name: orders, partitions: 1, replication_factor: 3}
  - {name: payments, partitions: 1, replication_factor: 3}
iam:
  cluster_arn: arn:aws:kafka:us-east-1:000000000000:cluster/shop/0f6b1c52-7d1e-4c55-9a3b-5e2d8c4f7a10-3
  roles:
    - name: checkout
      policies:
        - Version: '2012-10-17'
          Statement:
            - Effect: Allow
              Action: kafka:*
              Resource: '*'
    - name: billing
load:
  - {produce: payments, name: payments, rate: 20}

lab:
  title: IAM, Serverless and cost
  summary: Write least-privilege policies, then compare provisioned MSK, Serverless and Kinesis.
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
         "Action": ["kafka-cluster:Connect", "kafka-cluster:DescribeTopic", "kafka-cluster:ReadData"],
         "Resource": ["arn:aws:kafka:us-east-1:000000000000:cluster/shop/*",
                      "arn:aws:kafka:us-east-1:000000000000:topic/shop/*/orders"]},
        {"Effect": "Allow",
         "Action": ["kafka-cluster:DescribeGroup"],
         "Resource": "arn:aws:kafka:us-east-1:000000000000:group/shop/*/billing"}]}
    serverless.json: |
      {"clusterName": "trial",
       "serverless": {
         "vpcConfigs": [{"subnetIds": ["subnet-00000000000000001", "subnet-00000000000000002"]}],
         "clientAuthentication": {"sasl": {"iam": {"enabled": true}}}}}
  questions:
    - question: >-
        A role's policy allows writing to a topic, but a Kafka ACL denies that to everyone. What happens when the role
        writes on port 9098?
      choices:
        - It is denied, because a deny always wins
        - It is allowed
        - The newer rule decides
      answer: 2
      explanation: >-
        Kafka ACLs have no effect on IAM identities, so you need a Deny in an IAM policy. In turn, IAM policies do not
        bind SCRAM, mTLS or unauthenticated clients. Turn off the listeners that you do not use.
    - question: Which requirement rules out MSK Serverless?
      choices:
        - 1,000 partitions without compaction
        - Keeping records for 30 days
        - Sudden peaks of 50 MB/s
        - A custom broker configuration
      answer: 4
      explanation: >-
        Serverless lets you change only a few topic configs. It takes 200 MB/s, has no limit on retention time, and
        allows 2,400 partitions. The limit of 120 in older courses now applies only to compacted topics.
    - question: Which need favours MSK over Kinesis Data Streams?
      choices:
        - Keeping each key's latest value for years
        - Ordering the records of each key
        - Replaying last month's records
        - Invoking Lambda functions
      answer: 1
      explanation: >-
        Kinesis has no compaction, and keeps records for at most 365 days. Both services do the rest. Existing Kafka
        applications are the other common reason for MSK. Kinesis needs less operation, and can merge shards, while a
        topic never loses partitions.

steps:
  - title: Sign in with a role
    text: >-
      With **IAM access control**, a client signs in on port 9098 with AWS credentials, and policies decide what it may
      do.


      This lab has its own local AWS account, which the **AWS** pages show.
    setup:
      - shell: sh can.sh checkout Connect cluster > connect.txt || true
      # A role that is created again has another ID, and the lab has no credentials for it.
      - shell: ripariumctl aws call iam GetRole RoleName=checkout | grep -o '<RoleId>[^<]*' > role-id.txt
    predict:
      question: The role `checkout` is allowed `kafka:*` on all resources. Can it write a record?
      choices:
        - Yes, to any topic
        - It can connect, but not write
        - It cannot even connect
      answer: 3
      explanation: >-
        `kafka:` actions belong to the MSK API, which creates and deletes clusters. Kafka clients need `kafka-cluster:`
        actions.
    task: >-
      Look at the role `checkout` in the **Policy simulator**. Its policy allows deleting clusters, so clear the
      text on the **Policy** tab and save it.
    hint: On **AWS → IAM**, select `checkout`. On the **Policy** tab, delete the whole text and click **Save**.
    page: identities
    check:
      - shell: ripariumctl aws call iam GetRole RoleName=checkout | grep -f role-id.txt
      - shell: '! ripariumctl aws call iam GetRolePolicy RoleName=checkout PolicyName=policy-1'
    compare:
      - label: Policies of checkout
        wanted: none
        shell: ripariumctl aws call iam ListRolePolicies RoleName=checkout | grep -o '<member>[^<]*' | cut -d '>' -f 2
    mistakes:
      - say: You removed the whole role. Leave the lab and start it again.
        shell: '! ripariumctl aws call iam GetRole RoleName=checkout | grep -f role-id.txt'
    solution:
      - shell: ripariumctl aws call iam DeleteRolePolicy RoleName=checkout PolicyName=policy-1
    measure:
      - label: Connecting with kafka:*
        shell: cat connect.txt

  - title: Let the producer in
    text: >-
      A producer needs `Connect` on the cluster, and `DescribeTopic` and `WriteData` on the topic. An idempotent one
      also needs `WriteDataIdempotently`. No action implies another.


      A colleague has written a policy in a hurry.
    task: Give the role `checkout` this policy.
    paste: checkout.json
    hint: Select `checkout`, paste the text on the **Policy** tab, and click **Save**.
    page: identities
    check:
      - shell: sh can.sh checkout WriteData topic orders
      - shell: sh can.sh checkout DescribeTopic topic orders && sh can.sh checkout Connect cluster
      - shell: echo order-1 | sh as.sh checkout produce orders
    compare:
      - label: 'Connect: cluster'
        wanted: allowed
        shell: sh can.sh checkout Connect cluster || true
      - label: 'DescribeTopic: orders'
        wanted: allowed
        shell: sh can.sh checkout DescribeTopic topic orders || true
      - label: 'WriteData: orders'
        wanted: allowed
        shell: sh can.sh checkout WriteData topic orders || true
    mistakes:
      - say: You gave the policy to `billing`. Select `checkout` first.
        shell: sh can.sh billing WriteData topic orders
    solution:
      - shell: sh attach.sh checkout
    measure:
      - label: Writing to orders
        shell: echo order-2 | sh as.sh checkout produce orders
      - label: Permission to delete payments
        shell: sh can.sh checkout DeleteTopic topic payments || true

  - title: Grant the least privilege
    text: >-
      That works, but `*Topic` includes `DeleteTopic`, and the resource matches every topic.


      A topic's ARN ends in `topic/CLUSTER/UUID/NAME`. A `*` for the UUID keeps the policy valid if you recreate the
      cluster.
    task: Edit the policy, so that `checkout` can only describe and write to `orders`.
    hint: >-
      Change `*Topic` to `DescribeTopic`, and the last `*` of the topic ARN to `orders`. Click **Save**, and try the
      **Policy simulator**.
    page: identities
    check:
      - {shell: sh can.sh checkout WriteData topic payments, fails: denied}
      - {shell: sh can.sh checkout WriteData topic refunds, fails: denied}
      - {shell: sh can.sh checkout DeleteTopic topic orders, fails: denied}
      - {shell: sh can.sh checkout ReadData topic orders, fails: denied}
      - shell: sh can.sh checkout WriteData topic orders
      - shell: sh can.sh checkout DescribeTopic topic orders && sh can.sh checkout Connect cluster
      - shell: echo order-3 | sh as.sh checkout produce orders
    compare:
      - label: 'WriteData: orders'
        wanted: allowed
        shell: sh can.sh checkout WriteData topic orders || true
      - label: 'WriteData: payments'
        wanted: denied
        shell: sh can.sh checkout WriteData topic payments || true
      - label: 'DeleteTopic: orders'
        wanted: denied
        shell: sh can.sh checkout DeleteTopic topic orders || true
      - label: 'ReadData: orders'
        wanted: denied
        shell: sh can.sh checkout ReadData topic orders || true
    mistakes:
      - say: >-
          The role can no longer describe `orders`. It needs `DescribeTopic` on an ARN that ends in
          `topic/shop/*/orders`.
        shell: sh can.sh checkout DescribeTopic topic orders
        fails: denied
      - say: The role can still delete `orders`. Replace `*Topic` with the one action that it needs.
        shell: sh can.sh checkout DeleteTopic topic orders && ! sh can.sh checkout WriteData topic payments
      - say: The role can still write to other topics. End the topic ARN with `orders`.
        shell: sh can.sh checkout WriteData topic payments && ! sh can.sh checkout DeleteTopic topic orders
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
      - label: Writing to orders
        shell: echo order-4 | sh as.sh checkout produce orders
      - label: Writing to payments
        shell: |
          if error=$(echo hi | sh as.sh checkout produce payments 2>&1); then exit 1; fi
          echo "${error%%.*}."
        timeout: 10s
        until: success

  - title: A consumer needs its group
    text: >-
      The role `billing` has `Connect`, `DescribeTopic` and `ReadData`, but its consumer fails with
      GROUP_AUTHORIZATION_FAILED. A consumer group is a resource with its own ARN. Its actions are `DescribeGroup`,
      `AlterGroup` and `DeleteGroup`.
    setup:
      - shell: sh attach.sh billing
    task: Add the one missing action to the policy `kafka` of the role `billing`.
    hint: >-
      Joining a group and committing offsets both alter it. Select `billing`, add `kafka-cluster:AlterGroup` to the list
      of actions, and click **Save**.
    page: identities
    check:
      - shell: sh can.sh billing AlterGroup group billing
      - shell: sh can.sh billing DescribeGroup group billing
      - shell: sh can.sh billing ReadData topic orders
      - {shell: sh can.sh billing DeleteGroup group billing, fails: denied}
      - {shell: sh can.sh billing AlterGroup group shipping, fails: denied}
    compare:
      - label: 'AlterGroup: billing'
        wanted: allowed
        shell: sh can.sh billing AlterGroup group billing || true
      - label: 'DescribeGroup: billing'
        wanted: allowed
        shell: sh can.sh billing DescribeGroup group billing || true
      - label: 'ReadData: orders'
        wanted: allowed
        shell: sh can.sh billing ReadData topic orders || true
      - label: 'AlterGroup: shipping'
        wanted: denied
        shell: sh can.sh billing AlterGroup group shipping || true
    mistakes:
      - say: "`AlterGroup` must be in the statement whose resource is the group."
        shell: |
          ripariumctl aws call iam GetRolePolicy RoleName=billing PolicyName=kafka | grep -q AlterGroup &&
            ! sh can.sh billing AlterGroup group billing
      - say: That also allows `DeleteGroup`, which a consumer does not need.
        shell: sh can.sh billing DeleteGroup group billing
    solution:
      - shell: |
          echo '{"Version": "2012-10-17", "Statement": [
            {"Effect": "Allow",
             "Action": ["kafka-cluster:Connect", "kafka-cluster:DescribeTopic", "kafka-cluster:ReadData"],
             "Resource": ["arn:aws:kafka:us-east-1:000000000000:cluster/shop/*",
                          "arn:aws:kafka:us-east-1:000000000000:topic/shop/*/orders"]},
            {"Effect": "Allow",
             "Action": ["kafka-cluster:DescribeGroup", "kafka-cluster:AlterGroup"],
             "Resource": "arn:aws:kafka:us-east-1:000000000000:group/shop/*/billing"}]}' > billing.json
          sh attach.sh billing
    measure:
      - label: The group billing reads
        shell: echo order-5 | ripariumctl produce orders && sh as.sh billing consume orders --group billing -n 1
        until: success

  - title: Create a Serverless cluster
    text: >-
      For a **provisioned** cluster, you choose the brokers' type, number and configuration. For **MSK Serverless**, you
      choose only a name and a network, and AWS scales it. Each partition takes up to 5 MB/s in and 10 MB/s out.
    predict:
      question: How can clients sign in to a Serverless cluster?
      choices:
        - Only with IAM
        - With IAM or SCRAM
        - With IAM, SCRAM or mTLS
      answer: 1
      explanation: >-
        Serverless has one bootstrap address, on the IAM port, and no Kafka ACLs. Clients that need passwords or
        certificates need a provisioned cluster.
    task: Create a Serverless cluster. It is local and free, and is deleted with the lab.
    hint: Press Ctrl+K and choose **New MSK-style cluster…**. Set **Cluster type** to **MSK Serverless**.
    page: account
    check:
      - shell: ripariumctl aws call kafka ListClustersV2 clusterTypeFilter=SERVERLESS
        until: $.clusterInfoList[0].state == "ACTIVE"
    compare:
      - label: Types of the clusters
        wanted: SERVERLESS
        shell: ripariumctl aws call kafka ListClustersV2
        show: $.clusterInfoList[*].clusterType
    solution:
      - shell: ripariumctl aws call kafka CreateClusterV2 "$(cat serverless.json)"
    measure:
      - label: All its bootstrap brokers
        shell: |
          list=$(ripariumctl aws call kafka ListClustersV2 clusterTypeFilter=SERVERLESS)
          arn=${list#*'"clusterArn":"'}
          ripariumctl aws call kafka GetBootstrapBrokers clusterArn="${arn%%\"*}" | tr '{}"' ' '

  - title: Compare the bills
    text: >-
      Provisioned MSK bills broker-hours and storage. Serverless bills cluster-hours, partition-hours, traffic and
      storage. **Kinesis Data Streams** is AWS's own service, with shards instead of partitions, and without Kafka's
      API.


      This cluster receives only 20 small records a second.
    setup:
      - run: topic create answer -p 1 --if-not-exists
    predict:
      question: What does MSK Serverless cost for a month of that?
      choices:
        - Under 10 dollars
        - Over 500 dollars
      answer: 2
      explanation: >-
        Even an idle Serverless cluster costs 0.75 dollars an hour in us-east-1. It saves you capacity planning, but
        does not scale to zero. Kinesis tends to be cheapest for small streams, and provisioned MSK for heavy, steady
        ones.
    task: Find the cheapest option on **Cost**, and produce its name to the topic `answer`.
    hint: The **Bill** tab lists the items of each option. Then open `answer` on **Topics**, and click **Produce**.
    page: account  # The page Cost would answer the prediction.
    check:
      - {shell: ripariumctl consume answer -o json | tr A-Z a-z, until: $.value ~ "kinesis" && !($.value ~ "demand")}
    compare:
      - label: Newest records
        wanted: the cheapest option
        run: consume answer --tail 3 --format '%s '
    mistakes:
      - say: Another option costs less. Compare all five totals.
        run: consume answer --tail 1
        until: $.value && (!($.value ~ "kinesis") || $.value ~ "demand")
    solution:
      - run: aws cost
        until: success
      - shell: echo Kinesis provisioned | ripariumctl produce answer
    measure:
      - label: Provisioned MSK
        unit: USD a month
        shell: ripariumctl aws cost | while read -r row; do case $row in Provisioned*) echo "${row##* }" ;; esac; done
      - label: MSK Serverless
        unit: USD a month
        shell: ripariumctl aws cost | while read -r row; do case $row in Serverless*) echo "${row##* }" ;; esac; done
      - label: Kinesis provisioned
        unit: USD a month
        shell: ripariumctl aws cost | while read -r row; do case $row in Kinesis?prov*) echo "${row##* }" ;; esac; done
