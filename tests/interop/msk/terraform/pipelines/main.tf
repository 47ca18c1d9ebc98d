# A topic that feeds a Lambda function and a Firehose stream, each with its own role. The test writes handler.zip.
module "network" {
  source = "../network"
}

resource "aws_msk_cluster" "events" {
  cluster_name           = "events"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  broker_node_group_info {
    instance_type   = "kafka.m5.large"
    client_subnets  = module.network.subnets
    security_groups = module.network.security_groups
  }
  client_authentication {
    sasl {
      iam = true
    }
  }
}

resource "aws_msk_topic" "clicks" {
  cluster_arn        = aws_msk_cluster.events.arn
  name               = "clicks"
  partition_count    = 1
  replication_factor = 3
}

resource "aws_s3_bucket" "archive" {
  bucket        = "click-archive"
  force_destroy = true
}

resource "aws_iam_policy" "consumer" {
  name = "consumer"
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect   = "Allow"
      Resource = "*"
      Action   = [for name in ["Connect", "DescribeTopic", "ReadData", "DescribeGroup", "AlterGroup"] : "kafka-cluster:${name}"]
    }]
  })
}

resource "aws_iam_role" "function" {
  name = "function"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "lambda.amazonaws.com" } }]
  })
}

resource "aws_iam_role" "firehose" {
  name = "firehose"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "firehose.amazonaws.com" } }]
  })
}

resource "aws_iam_role_policy_attachment" "function" {
  for_each   = { own = aws_iam_policy.consumer.arn, msk = "arn:aws:iam::aws:policy/service-role/AWSLambdaMSKExecutionRole" }
  role       = aws_iam_role.function.name
  policy_arn = each.value
}

resource "aws_iam_role_policy_attachment" "firehose" {
  for_each = {
    own = aws_iam_policy.consumer.arn
    msk = "arn:aws:iam::aws:policy/AmazonMSKFullAccess"
    s3  = "arn:aws:iam::aws:policy/AmazonS3FullAccess"
  }
  role       = aws_iam_role.firehose.name
  policy_arn = each.value
}

resource "aws_lambda_function" "count" {
  function_name = "count"
  role          = aws_iam_role.function.arn
  runtime       = "python3.12"
  handler       = "handler.handle"
  filename      = "handler.zip"
}

resource "aws_lambda_event_source_mapping" "clicks" {
  function_name     = aws_lambda_function.count.arn
  event_source_arn  = aws_msk_cluster.events.arn
  topics            = [aws_msk_topic.clicks.name]
  starting_position = "TRIM_HORIZON"
  batch_size        = 50
  tags              = { team = "web" }
  depends_on        = [aws_iam_role_policy_attachment.function]
  amazon_managed_kafka_event_source_config {
    consumer_group_id = "count"
  }
  filter_criteria {
    filter {
      pattern = jsonencode({ value = { kind = ["click"] } })
    }
  }
}

resource "aws_msk_cluster_policy" "firehose" {
  cluster_arn = aws_msk_cluster.events.arn
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow", Action = "kafka:CreateVpcConnection", Resource = aws_msk_cluster.events.arn
      Principal = { Service = "firehose.amazonaws.com" }
    }]
  })
}

resource "aws_kinesis_firehose_delivery_stream" "archive" {
  name        = "archive"
  destination = "extended_s3"
  depends_on  = [aws_iam_role_policy_attachment.firehose, aws_msk_cluster_policy.firehose]
  msk_source_configuration {
    msk_cluster_arn = aws_msk_cluster.events.arn
    topic_name      = aws_msk_topic.clicks.name
    authentication_configuration {
      connectivity = "PRIVATE"
      role_arn     = aws_iam_role.firehose.arn
    }
  }
  extended_s3_configuration {
    role_arn           = aws_iam_role.firehose.arn
    bucket_arn         = aws_s3_bucket.archive.arn
    prefix             = "clicks/"
    buffering_interval = 0
  }
}
