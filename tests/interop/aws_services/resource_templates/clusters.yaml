# Clusters and what depends on them. The second stage changes everything in place.
Parameters:
  Stage: {Type: String}
Conditions:
  First: !Equals [!Ref Stage, first]
Resources:
  Group:
    Type: AWS::EC2::SecurityGroup
    Properties: {GroupDescription: Clients}
  Configuration:
    Type: AWS::MSK::Configuration
    Properties: {Name: shop, ServerProperties: !If [First, num.partitions=2, num.partitions=3]}
  Cluster:
    Type: AWS::MSK::Cluster
    Properties:
      ClusterName: shop
      KafkaVersion: !If [First, 3.8.x.kraft, 3.9.x.kraft]
      NumberOfBrokerNodes: !If [First, '2', '4']
      ConfigurationInfo: {Arn: !Ref Configuration, Revision: !GetAtt Configuration.LatestRevision.Revision}
      EnhancedMonitoring: !If [First, PER_BROKER, !Ref AWS::NoValue]
      ClientAuthentication:
        Sasl: {Iam: {Enabled: true}, Scram: {Enabled: 'true'}}
        Unauthenticated: !If [First, {Enabled: true}, !Ref AWS::NoValue]
      BrokerNodeGroupInfo:
        InstanceType: !If [First, kafka.m5.large, kafka.m5.xlarge]
        ClientSubnets: [subnet-00000000000000001, subnet-00000000000000002]
        StorageInfo: {EBSStorageInfo: {VolumeSize: !If [First, 10, 20]}}
        ConnectivityInfo: !If [First, !Ref AWS::NoValue, {VpcConnectivity: {ClientAuthentication: {Sasl: {Iam: {Enabled: true}}}}}]
  Serverless:
    Type: AWS::MSK::ServerlessCluster
    Properties:
      ClusterName: copy
      ClientAuthentication: {Sasl: {Iam: {Enabled: true}}}
      VpcConfigs: [{SubnetIds: [subnet-00000000000000001, subnet-00000000000000002], SecurityGroups: [!GetAtt Group.GroupId]}]
  Topic:
    Type: AWS::MSK::Topic
    Properties:
      ClusterArn: !Ref Cluster
      TopicName: orders
      ReplicationFactor: 2
      PartitionCount: !If [First, 1, 2]
      Configs: {'Fn::Base64': !If [First, retention.ms=1000000, retention.ms=2000000]}
  Key:
    Type: AWS::KMS::Key
  ReplacedSecret:
    Type: AWS::SecretsManager::Secret
    Properties: {Name: !Sub 'AmazonMSK_${Stage}', KmsKeyId: !Ref Key, SecretString: !Sub '{"username": "alice", "password": "${Stage}"}'}
  Users:
    Type: AWS::MSK::BatchScramSecret
    Properties: {ClusterArn: !Ref Cluster, SecretArnList: [!Ref ReplacedSecret]}
  Policy:
    Type: AWS::MSK::ClusterPolicy
    Properties:
      ClusterArn: !Ref Cluster
      Policy:
        Statement: [{Sid: !Ref Stage, Effect: Allow, Principal: {Service: firehose.amazonaws.com}, Action: 'kafka:*', Resource: !Ref Cluster}]
  Connection:
    Type: AWS::MSK::VpcConnection
    Properties: {TargetClusterArn: !Ref Cluster, Authentication: SASL_IAM, VpcId: vpc-a, ClientSubnets: [subnet-00000000000000001, subnet-00000000000000002], SecurityGroups: [!GetAtt Group.GroupId]}
  Role:
    Type: AWS::IAM::Role
    Properties:
      ManagedPolicyArns: [arn:aws:iam::aws:policy/AdministratorAccess]
      AssumeRolePolicyDocument:
        Statement:
          - {Effect: Allow, Action: sts:AssumeRole, Principal: {Service: [kafka.amazonaws.com, lambda.amazonaws.com]}}
          - Effect: Allow
            Action: sts:AssumeRole
            Principal: {Service: firehose.amazonaws.com}
            Condition: {StringEquals: {'sts:ExternalId': !Ref AWS::AccountId}}
  Replicator:
    Type: AWS::MSK::Replicator
    Properties:
      ReplicatorName: shop
      ServiceExecutionRoleArn: !GetAtt Role.Arn
      KafkaClusters:
        - {AmazonMskCluster: {MskClusterArn: !Ref Cluster}, VpcConfig: {SubnetIds: [subnet-00000000000000001, subnet-00000000000000002]}}
        - {AmazonMskCluster: {MskClusterArn: !Ref Serverless}, VpcConfig: {SubnetIds: [subnet-00000000000000001, subnet-00000000000000002]}}
      ReplicationInfoList:
        - SourceKafkaClusterArn: !Ref Cluster
          TargetKafkaClusterArn: !Ref Serverless
          TargetCompressionType: NONE
          TopicReplication: {TopicsToReplicate: [!Ref Stage]}
          ConsumerGroupReplication: {ConsumerGroupsToReplicate: [none]}
  Target:
    Type: AWS::ApplicationAutoScaling::ScalableTarget
    Properties: {ServiceNamespace: kafka, ScalableDimension: kafka:broker-storage:VolumeSize, ResourceId: !Ref Cluster, MinCapacity: 1,
                 MaxCapacity: !If [First, 100, 200]}
  Scaling:
    Type: AWS::ApplicationAutoScaling::ScalingPolicy
    Properties:
      PolicyName: storage
      PolicyType: TargetTrackingScaling
      ScalingTargetId: !Ref Target
      TargetTrackingScalingPolicyConfiguration:
        TargetValue: !If [First, 50, 60]
        PredefinedMetricSpecification: {PredefinedMetricType: KafkaBrokerStorageUtilization}
  Stream:
    Type: AWS::KinesisFirehose::DeliveryStream
    DependsOn: Topic
    Properties:
      DeliveryStreamName: shop
      DeliveryStreamType: MSKAsSource
      MSKSourceConfiguration: {MSKClusterARN: !Ref Cluster, TopicName: orders, AuthenticationConfiguration: {Connectivity: PRIVATE, RoleARN: !GetAtt Role.Arn}}
      ExtendedS3DestinationConfiguration: {BucketARN: arn:aws:s3:::shop, RoleARN: !GetAtt Role.Arn, Prefix: !If [First, first/, !Ref AWS::NoValue]}
  Function:
    Type: AWS::Lambda::Function
    Properties: {Runtime: python3.11, Handler: index.handler, Role: !GetAtt Role.Arn, Code: {ZipFile: 'def handler(event, context): pass'}}
  Mapping:
    Type: AWS::Lambda::EventSourceMapping
    DependsOn: Topic
    Properties:
      FunctionName: !Ref Function
      EventSourceArn: !Ref Cluster
      Topics: [orders]
      StartingPosition: TRIM_HORIZON
      Enabled: !If [First, false, !Ref AWS::NoValue]
      FilterCriteria: !If [First, {Filters: [{Pattern: '{"partition": [0]}'}]}, !Ref AWS::NoValue]
  Queue:
    Type: AWS::SQS::Queue
  QueueMapping:
    Type: AWS::Lambda::EventSourceMapping
    Properties: {FunctionName: !Ref Function, EventSourceArn: !GetAtt Queue.Arn, BatchSize: !If [First, 5, !Ref AWS::NoValue]}
