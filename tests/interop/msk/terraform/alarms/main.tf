# CloudWatch alarms of every kind, and a dashboard. The second revision changes them in place.
variable "revision" {
  type = number
}

locals {
  broker = { "Cluster Name" = "orders", "Broker ID" = "1" }
}

resource "aws_cloudwatch_metric_alarm" "heap" {
  alarm_name                = "heap"
  alarm_description         = "Revision ${var.revision}"
  namespace                 = "AWS/Kafka"
  metric_name               = "HeapMemoryAfterGC"
  dimensions                = local.broker
  statistic                 = "Average"
  unit                      = "Percent"
  period                    = 300
  evaluation_periods        = 3
  datapoints_to_alarm       = var.revision
  comparison_operator       = "GreaterThanThreshold"
  threshold                 = 60.5
  treat_missing_data        = "breaching"
  actions_enabled           = var.revision == 1
  alarm_actions             = ["arn:aws:sns:us-east-1:000000000000:pager"]
  ok_actions                = ["arn:aws:sns:us-east-1:000000000000:chat"]
  insufficient_data_actions = ["arn:aws:sns:us-east-1:000000000000:chat"]
  tags                      = { "only-in-${var.revision}" = "yes" }
}

resource "aws_cloudwatch_metric_alarm" "cpu" {
  alarm_name          = "cpu"
  evaluation_periods  = 1
  comparison_operator = "GreaterThanThreshold"
  threshold           = 60 * var.revision

  metric_query {
    id          = "total"
    expression  = "user + system"
    label       = "CPU"
    return_data = true
  }

  dynamic "metric_query" {
    for_each = ["User", "System"]
    content {
      id = lower(metric_query.value)
      metric {
        namespace   = "AWS/Kafka"
        metric_name = "Cpu${metric_query.value}"
        dimensions  = local.broker
        period      = 300
        stat        = "Average"
      }
    }
  }
}

resource "aws_cloudwatch_metric_alarm" "percentile" {
  alarm_name                            = "percentile"
  namespace                             = "Shop"
  metric_name                           = "Latency"
  extended_statistic                    = "p99"
  evaluate_low_sample_count_percentiles = "ignore"
  period                                = 60
  evaluation_periods                    = 5
  comparison_operator                   = "GreaterThanOrEqualToThreshold"
  threshold                             = 0
}

resource "aws_cloudwatch_metric_alarm" "anomaly" {
  alarm_name          = "anomaly"
  evaluation_periods  = 2
  comparison_operator = "GreaterThanUpperThreshold"
  threshold_metric_id = "band"

  metric_query {
    id          = "band"
    expression  = "ANOMALY_DETECTION_BAND(lag)"
    return_data = true
  }

  metric_query {
    id          = "lag"
    return_data = true
    metric {
      namespace   = "AWS/Lambda"
      metric_name = "OffsetLag"
      dimensions  = { FunctionName = "billing" }
      period      = 60
      stat        = "Maximum"
      unit        = "Count"
    }
  }
}

resource "aws_cloudwatch_dashboard" "msk" {
  dashboard_name = "msk"
  dashboard_body = jsonencode({ widgets = [{ type = "text", properties = { markdown = "Revision ${var.revision}" } }] })
}
