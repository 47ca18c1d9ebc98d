# A VPC with one subnet in each of three AZs, and a security group for Kafka. The other configurations use it as a module.
data "aws_availability_zones" "all" {
  state = "available"
}

resource "aws_vpc" "this" {
  cidr_block = "172.20.0.0/16"
}

resource "aws_subnet" "brokers" {
  count             = 3
  vpc_id            = aws_vpc.this.id
  availability_zone = data.aws_availability_zones.all.names[count.index]
  cidr_block        = cidrsubnet(aws_vpc.this.cidr_block, 8, count.index)
}

resource "aws_security_group" "brokers" {
  name   = "brokers"
  vpc_id = aws_vpc.this.id
}

resource "aws_security_group_rule" "kafka" {
  security_group_id = aws_security_group.brokers.id
  type              = "ingress"
  protocol          = "tcp"
  from_port         = 9092
  to_port           = 9098
  cidr_blocks       = [aws_vpc.this.cidr_block]
}

output "subnets" {
  value = aws_subnet.brokers[*].id
}

output "security_groups" {
  value = [aws_security_group.brokers.id]
}
