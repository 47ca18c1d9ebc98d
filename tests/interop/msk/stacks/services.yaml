# Every type of the emulator's services, and placeholders. Revision 2 updates or replaces many of them.
Parameters:
  Revision: {Type: Number}
  Image: {Type: 'AWS::SSM::Parameter::Value<AWS::EC2::Image::Id>', Default: /aws/service/ami-amazon-linux-latest/amzn2-ami-hvm-x86_64-gp2}
Conditions:
  First: !Equals [!Ref Revision, '1']

Resources:
  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16, EnableDnsHostnames: !If [First, true, false]}}
  Peer: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.1.0.0/16}}
  Peering: {Type: AWS::EC2::VPCPeeringConnection, Properties: {VpcId: !Ref Vpc, PeerVpcId: !Ref Peer}}
  Subnet: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: !Sub '10.0.${Revision}.0/24', MapPublicIpOnLaunch: true}}
  Gateway: {Type: AWS::EC2::InternetGateway}
  Attachment: {Type: AWS::EC2::VPCGatewayAttachment, Properties: {VpcId: !Ref Vpc, InternetGatewayId: !Ref Gateway}}
  Address: {Type: AWS::EC2::EIP, Properties: {Domain: vpc}}
  Nat: {Type: AWS::EC2::NatGateway, Properties: {SubnetId: !Ref Subnet, AllocationId: !GetAtt Address.AllocationId}}
  Routes: {Type: AWS::EC2::RouteTable, Properties: {VpcId: !Ref Vpc}}
  Route: {Type: AWS::EC2::Route, Properties: {RouteTableId: !Ref Routes, DestinationCidrBlock: 0.0.0.0/0, NatGatewayId: !Ref Nat}}
  SubnetRoutes: {Type: AWS::EC2::SubnetRouteTableAssociation, Properties: {RouteTableId: !Ref Routes, SubnetId: !Ref Subnet}}
  Endpoint:
    Type: AWS::EC2::VPCEndpoint
    Properties: {VpcId: !Ref Vpc, ServiceName: com.amazonaws.us-east-1.sts, VpcEndpointType: Interface, SubnetIds: [!Ref Subnet]}
  Acl: {Type: AWS::EC2::NetworkAcl, Properties: {VpcId: !Ref Vpc}}
  AclEntry:
    Type: AWS::EC2::NetworkAclEntry
    Properties: {NetworkAclId: !Ref Acl, RuleNumber: 1, Protocol: -1, RuleAction: allow, CidrBlock: !GetAtt Subnet.CidrBlock}
  SubnetAcl: {Type: AWS::EC2::SubnetNetworkAclAssociation, Properties: {NetworkAclId: !Ref Acl, SubnetId: !Ref Subnet}}
  FlowLog: {Type: AWS::EC2::FlowLog, Properties: {ResourceType: VPC, ResourceId: !Ref Vpc, TrafficType: ALL, LogGroupName: flows}}
  Dhcp: {Type: AWS::EC2::DHCPOptions, Properties: {DomainName: shop, DomainNameServers: [AmazonProvidedDNS]}}
  VpcDhcp: {Type: AWS::EC2::VPCDHCPOptionsAssociation, Properties: {VpcId: !Ref Vpc, DhcpOptionsId: !Ref Dhcp}}
  Group:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: Clients
      VpcId: !Ref Vpc
      SecurityGroupIngress: [{IpProtocol: tcp, FromPort: !Ref Revision, ToPort: 22, CidrIp: 10.0.0.0/8}]
      SecurityGroupEgress: [{IpProtocol: tcp, FromPort: 443, ToPort: 443, CidrIp: 10.0.0.0/8}]
  Ingress:
    Type: AWS::EC2::SecurityGroupIngress
    Properties: {GroupId: !Ref Group, IpProtocol: tcp, FromPort: 80, ToPort: 80, SourceSecurityGroupId: !Ref Group, Description: !Ref Revision}
  Egress:
    Type: AWS::EC2::SecurityGroupEgress
    Properties: {GroupId: !Ref Group, IpProtocol: tcp, FromPort: !Sub '909${Revision}', ToPort: 9098, CidrIp: 10.0.0.0/8}

  Bucket:
    Type: AWS::S3::Bucket
    Properties:
      OwnershipControls: !If [First, {Rules: [{ObjectOwnership: BucketOwnerPreferred}]}, !Ref AWS::NoValue]
      NotificationConfiguration:
        TopicConfigurations:
          - {Topic: !Ref Topic, Event: 's3:ObjectCreated:*', Filter: {S3Key: {Rules: [{Name: prefix, Value: !Ref Revision}]}}}
  BucketPolicy:
    Type: AWS::S3::BucketPolicy
    Properties:
      Bucket: !Ref Bucket
      PolicyDocument: {Id: !Ref Revision, Statement: [{Effect: Allow, Principal: '*', Action: 's3:GetObject', Resource: !Sub '${Bucket.Arn}/*'}]}
  Topic:
    Type: AWS::SNS::Topic
    Properties: {DisplayName: !Ref Revision, Subscription: [{Protocol: email, Endpoint: !Sub '${Revision}@example.com'}]}
  TopicPolicy:
    Type: AWS::SNS::TopicPolicy
    Properties: {Topics: [!Ref Topic], PolicyDocument: {Statement: [{Effect: Allow, Principal: '*', Action: 'sns:Publish', Resource: '*'}]}}
  Subscription:
    Type: AWS::SNS::Subscription
    Properties: {TopicArn: !Ref Topic, Protocol: sqs, Endpoint: !GetAtt Queue.Arn, RawMessageDelivery: !If [First, false, true]}
  Queue: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: !If [First, 900, !Ref AWS::NoValue]}}
  QueuePolicy:
    Type: AWS::SQS::QueuePolicy
    Properties: {Queues: [!Ref Queue], PolicyDocument: {Statement: [{Effect: Allow, Principal: '*', Action: 'sqs:SendMessage', Resource: '*'}]}}

  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement: [{Effect: Allow, Action: 'sts:AssumeRole', Principal: {Service: lambda.amazonaws.com}}]
  Layer: {Type: AWS::Lambda::LayerVersion, Properties: {Content: handler}}
  Function:
    Type: AWS::Lambda::Function
    Properties:
      Runtime: python3.12
      Handler: index.handle
      Timeout: 120
      Role: !GetAtt Role.Arn
      Layers: [!Ref Layer]
      ReservedConcurrentExecutions: !If [First, 0, !Ref AWS::NoValue]
      Environment: !If [First, {Variables: {DROPPED: set}}, !Ref AWS::NoValue]
      Code:
        ZipFile: !Sub |
          import os
          def handle(event, context):
              return [${Revision}, os.environ.get('DROPPED')]
  Version: {Type: AWS::Lambda::Version, Properties: {FunctionName: !Ref Function, Description: !Ref Revision}}
  Alias: {Type: AWS::Lambda::Alias, Properties: {FunctionName: !Ref Function, Name: live, FunctionVersion: !GetAtt Version.Version}}
  Permission:
    Type: AWS::Lambda::Permission
    Properties: {FunctionName: !GetAtt Function.Arn, Action: 'lambda:InvokeFunction', Principal: events.amazonaws.com, SourceArn: !GetAtt Rule.Arn}
  Retries:
    Type: AWS::Lambda::EventInvokeConfig
    Properties: {FunctionName: !Ref Function, Qualifier: $LATEST, MaximumRetryAttempts: !Ref Revision}

  Stream: {Type: AWS::Kinesis::Stream, Properties: {ShardCount: 1, RetentionPeriodHours: !If [First, 48, 36]}}
  Items:
    Type: AWS::DynamoDB::Table
    Properties:
      BillingMode: PAY_PER_REQUEST
      KeySchema: [{AttributeName: id, KeyType: HASH}]
      AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
      GlobalSecondaryIndexes:
        - {IndexName: !Sub 'index${Revision}', KeySchema: [{AttributeName: id, KeyType: HASH}], Projection: {ProjectionType: ALL}}
      StreamSpecification: {StreamViewType: !If [First, KEYS_ONLY, NEW_IMAGE]}
      TimeToLiveSpecification: {AttributeName: expires, Enabled: !If [First, true, false]}
  GlobalItems:
    Type: AWS::DynamoDB::GlobalTable
    Properties:
      BillingMode: PAY_PER_REQUEST
      KeySchema: [{AttributeName: id, KeyType: HASH}]
      AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
      Replicas: [{Region: us-east-1}]
  Parameter: {Type: AWS::SSM::Parameter, Properties: {Name: /shop/revision, Type: String, Value: !Ref Revision}}
  Database: {Type: AWS::Glue::Database, Properties: {CatalogId: !Ref AWS::AccountId, DatabaseInput: {Description: !Ref Revision}}}
  Table:
    Type: AWS::Glue::Table
    Properties: {CatalogId: !Ref AWS::AccountId, DatabaseName: !Ref Database, TableInput: {Name: orders, Description: !Ref Revision}}

  KeyPair: {Type: AWS::EC2::KeyPair, Properties: {KeyName: bastion}}
  Bastion: {Type: AWS::EC2::Instance, Properties: {ImageId: !Ref Image, KeyName: !Ref KeyPair, SubnetId: !Ref Subnet}}
  Rule: {Type: AWS::Events::Rule, Properties: {ScheduleExpression: rate(1 minute)}}

Outputs:
  Alias: {Value: !Ref Alias}
  Bastion: {Value: !Sub '${Bastion} ${Bastion.PublicIp} ${Bastion.PublicDnsName}'}
  Bucket: {Value: !Ref Bucket}
  Group: {Value: !Ref Group}
  Queue: {Value: !Ref Queue}
