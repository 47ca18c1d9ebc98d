# A connector with its plugin, worker configuration, role and logs. The test provides plugin.jar. Revision 2 updates it in place.
variable "revision" {
  type = number
}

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
}

resource "aws_s3_bucket" "plugins" {
  bucket = "plugins"
}

resource "aws_s3_object" "plugin" {
  bucket = aws_s3_bucket.plugins.id
  key    = "file/plugin.jar"
  source = "plugin.jar"
}

resource "aws_mskconnect_custom_plugin" "file" {
  name         = "file"
  description  = "The file connectors"
  content_type = "JAR"
  tags         = { revision = var.revision }
  location {
    s3 {
      bucket_arn = aws_s3_bucket.plugins.arn
      file_key   = aws_s3_object.plugin.key
    }
  }
}

resource "aws_mskconnect_worker_configuration" "text" {
  name                    = "text"
  tags                    = { revision = var.revision }
  properties_file_content = <<-END
    key.converter=org.apache.kafka.connect.storage.StringConverter
    value.converter=org.apache.kafka.connect.storage.StringConverter
  END
}

resource "aws_iam_role" "connector" {
  name = "connector"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "kafkaconnect.amazonaws.com" } }]
  })
}

resource "aws_cloudwatch_log_group" "workers" {
  name = "workers"
}

resource "aws_mskconnect_connector" "sink" {
  name                       = "sink"
  kafkaconnect_version       = "3.7.x"
  service_execution_role_arn = aws_iam_role.connector.arn
  tags                       = { revision = var.revision }
  connector_configuration = {
    "connector.class" = "org.apache.kafka.connect.file.FileStreamSinkConnector"
    "tasks.max"       = "1"
    "topics.regex"    = "clicks-${var.revision}"
    "file"            = "/dev/null"
  }
  capacity {
    autoscaling {
      min_worker_count = 1
      max_worker_count = 1 + var.revision
    }
  }
  kafka_cluster {
    apache_kafka_cluster {
      bootstrap_servers = aws_msk_cluster.events.bootstrap_brokers_tls
      vpc {
        subnets         = module.network.subnets
        security_groups = module.network.security_groups
      }
    }
  }
  kafka_cluster_client_authentication {
    authentication_type = "NONE"
  }
  kafka_cluster_encryption_in_transit {
    encryption_type = "TLS"
  }
  plugin {
    custom_plugin {
      arn      = aws_mskconnect_custom_plugin.file.arn
      revision = aws_mskconnect_custom_plugin.file.latest_revision
    }
  }
  worker_configuration {
    arn      = aws_mskconnect_worker_configuration.text.arn
    revision = aws_mskconnect_worker_configuration.text.latest_revision
  }
  log_delivery {
    worker_log_delivery {
      cloudwatch_logs {
        enabled   = true
        log_group = aws_cloudwatch_log_group.workers.name
      }
    }
  }
}
