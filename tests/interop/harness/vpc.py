"""A VPC in the component aws-emulator, for tests of security groups."""

from harness import aws


def permission(port, *sources, **more):
    """Returns an IpPermission for TCP. A source is a CIDR range or the ID of a group."""
    return {
        'IpProtocol': 'tcp',
        'FromPort': port,
        'ToPort': port,
        'IpRanges': [{'CidrIp': source} for source in sources if '/' in source],
        'UserIdGroupPairs': [{'GroupId': source} for source in sources if '/' not in source],
        **more,
    }


class Vpc:
    """Has the subnets 10.0.0.0/24 and 10.0.1.0/24."""

    def __init__(self, account):
        self.account, self.ec2 = account, account.client('ec2')
        self.id = self.ec2.create_vpc(CidrBlock='10.0.0.0/16')['Vpc']['VpcId']
        self.subnets = [
            self.ec2.create_subnet(
                VpcId=self.id, CidrBlock=f'10.0.{number}.0/24', AvailabilityZone=aws.REGION + zone
            )['Subnet']['SubnetId']
            for number, zone in enumerate('ab')
        ]
        self.default_group = self.ec2.describe_security_groups(
            Filters=[{'Name': 'vpc-id', 'Values': [self.id]}]
        )['SecurityGroups'][0]['GroupId']

    def group(self, name):
        return self.ec2.create_security_group(GroupName=name, Description=name, VpcId=self.id)['GroupId']

    def cluster(self, name, group, **settings):
        request = aws.provisioned(**settings)
        request['BrokerNodeGroupInfo'].update(ClientSubnets=self.subnets, SecurityGroups=[group])
        return self.account.create(name, Provisioned=request)

    def allow(self, group, *permissions):
        """Returns the IDs of the rules."""
        rules = self.ec2.authorize_security_group_ingress(GroupId=group, IpPermissions=permissions)[
            'SecurityGroupRules'
        ]
        return [rule['SecurityGroupRuleId'] for rule in rules]

    def revoke(self, group, *permissions):
        self.ec2.revoke_security_group_ingress(GroupId=group, IpPermissions=permissions)
