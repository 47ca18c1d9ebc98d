# A provisioned cluster with what public modules put around it: a network, a key, three log destinations, a SCRAM user, a topic,
# storage auto scaling and an alarm.
module "network" {
  source = "../network"
}

resource "aws_kms_key" "cluster" {}

resource "aws_cloudwatch_log_group" "brokers" {
  name              = "/msk/orders"
  retention_in_days = 3
}

resource "aws_s3_bucket" "logs" {
  bucket        = "orders-logs"
  force_destroy = true
}

resource "aws_s3_bucket_acl" "logs" {
  bucket = aws_s3_bucket.logs.id
  acl    = "private"
}

resource "aws_iam_role" "firehose" {
  name = "firehose"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "firehose.amazonaws.com" } }]
  })
}

resource "aws_kinesis_firehose_delivery_stream" "logs" {
  name        = "orders-logs"
  destination = "extended_s3"
  extended_s3_configuration {
    role_arn   = aws_iam_role.firehose.arn
    bucket_arn = aws_s3_bucket.logs.arn
  }
}

resource "aws_msk_configuration" "orders" {
  name              = "orders"
  server_properties = "num.partitions = 2"
}

resource "aws_msk_cluster" "orders" {
  cluster_name           = "orders"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  tags                   = { team = "orders" }
  broker_node_group_info {
    instance_type   = "kafka.m7g.large"
    client_subnets  = module.network.subnets
    security_groups = module.network.security_groups
    storage_info {
      ebs_storage_info {
        volume_size = 20
      }
    }
  }
  configuration_info {
    arn      = aws_msk_configuration.orders.arn
    revision = aws_msk_configuration.orders.latest_revision
  }
  client_authentication {
    sasl {
      scram = true
    }
  }
  encryption_info {
    encryption_at_rest_kms_key_arn = aws_kms_key.cluster.arn
  }
  logging_info {
    broker_logs {
      cloudwatch_logs {
        enabled   = true
        log_group = aws_cloudwatch_log_group.brokers.name
      }
      firehose {
        enabled         = true
        delivery_stream = aws_kinesis_firehose_delivery_stream.logs.name
      }
      s3 {
        enabled = true
        bucket  = aws_s3_bucket.logs.id
        prefix  = "brokers"
      }
    }
  }
}

resource "aws_secretsmanager_secret" "app" {
  name       = "AmazonMSK_app"
  kms_key_id = aws_kms_key.cluster.key_id
}

resource "aws_secretsmanager_secret_version" "app" {
  secret_id     = aws_secretsmanager_secret.app.id
  secret_string = jsonencode({ username = "app", password = "app-password" })
}

# It does not wait for the secret's value, as in most public configurations.
resource "aws_msk_scram_secret_association" "app" {
  cluster_arn     = aws_msk_cluster.orders.arn
  secret_arn_list = [aws_secretsmanager_secret.app.arn]
}

resource "aws_msk_topic" "orders" {
  cluster_arn        = aws_msk_cluster.orders.arn
  name               = "orders"
  partition_count    = 4
  replication_factor = 3
  configs            = jsonencode({ "retention.ms" = "86400000" })
}

resource "aws_appautoscaling_target" "storage" {
  service_namespace  = "kafka"
  scalable_dimension = "kafka:broker-storage:VolumeSize"
  resource_id        = aws_msk_cluster.orders.arn
  min_capacity       = 1
  max_capacity       = 100
  tags               = { team = "orders" }
}

resource "aws_appautoscaling_policy" "storage" {
  name               = "storage"
  policy_type        = "TargetTrackingScaling"
  service_namespace  = aws_appautoscaling_target.storage.service_namespace
  scalable_dimension = aws_appautoscaling_target.storage.scalable_dimension
  resource_id        = aws_appautoscaling_target.storage.resource_id
  target_tracking_scaling_policy_configuration {
    target_value = 60
    predefined_metric_specification {
      predefined_metric_type = "KafkaBrokerStorageUtilization"
    }
  }
}

resource "aws_cloudwatch_metric_alarm" "offline" {
  alarm_name          = "offline-partitions"
  namespace           = "AWS/Kafka"
  metric_name         = "OfflinePartitionsCount"
  dimensions          = { "Cluster Name" = aws_msk_cluster.orders.cluster_name }
  statistic           = "Maximum"
  period              = 60
  evaluation_periods  = 3
  comparison_operator = "GreaterThanThreshold"
  threshold           = 0
  treat_missing_data  = "notBreaching"
}
