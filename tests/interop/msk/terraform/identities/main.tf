# The resources around a cluster that need no emulator. The second revision changes each of them in place.
variable "revision" {
  type = number
}

locals {
  first = var.revision == 1
  tags  = { "only-in-${var.revision}" = "yes", revision = var.revision }
}

data "aws_caller_identity" "me" {}

data "aws_iam_policy" "read_only" {
  name = "AmazonMSKReadOnlyAccess"
}

data "aws_kms_alias" "kafka" {
  name = "alias/aws/kafka"
}

resource "aws_iam_policy" "client" {
  name        = "client"
  path        = "/kafka/"
  description = "Connects to any cluster"
  tags        = local.tags
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = local.first ? "kafka-cluster:Connect" : "kafka-cluster:*", Resource = "*" }]
  })
}

resource "aws_iam_role" "client" {
  name                 = "client"
  path                 = "/kafka/"
  description          = "Revision ${var.revision}"
  max_session_duration = 3600 * var.revision
  permissions_boundary = local.first ? aws_iam_policy.client.arn : null
  tags                 = local.tags
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = local.first ? "ec2.amazonaws.com" : "lambda.amazonaws.com" } }]
  })
}

resource "aws_iam_role_policy_attachment" "client" {
  for_each   = { own = aws_iam_policy.client.arn, aws = data.aws_iam_policy.read_only.arn }
  role       = aws_iam_role.client.name
  policy_arn = each.value
}

resource "aws_iam_instance_profile" "client" {
  name = "client"
  role = aws_iam_role.client.name
  tags = local.tags
}

resource "aws_iam_user" "operator" {
  name          = "operator"
  path          = "/team-${var.revision}/"
  force_destroy = true
  tags          = local.tags
}

resource "aws_iam_user_policy" "operator" {
  user   = aws_iam_user.operator.name
  policy = aws_iam_policy.client.policy
}

resource "aws_iam_access_key" "operator" {
  user   = aws_iam_user.operator.name
  status = local.first ? "Active" : "Inactive"
}

resource "aws_kms_key" "secrets" {
  description             = "Revision ${var.revision}"
  enable_key_rotation     = local.first
  deletion_window_in_days = 7
  tags                    = local.tags
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Sid       = "Revision${var.revision}", Effect = "Allow", Action = "kms:*", Resource = "*"
      Principal = { AWS = "arn:aws:iam::${data.aws_caller_identity.me.account_id}:root" }
    }]
  })
}

resource "aws_kms_alias" "secrets" {
  name          = "alias/secrets"
  target_key_id = aws_kms_key.secrets.key_id
}

resource "aws_secretsmanager_secret" "login" {
  name        = "AmazonMSK_login"
  description = local.first ? "A SCRAM user" : null
  kms_key_id  = aws_kms_key.secrets.arn
  tags        = local.tags
}

resource "aws_secretsmanager_secret_version" "login" {
  secret_id     = aws_secretsmanager_secret.login.id
  secret_string = jsonencode({ username = "app", password = "password-${var.revision}" })
}

resource "aws_secretsmanager_secret_policy" "login" {
  secret_arn = aws_secretsmanager_secret.login.arn
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Sid       = "Revision${var.revision}", Effect = "Allow", Action = "secretsmanager:GetSecretValue", Resource = "*"
      Principal = { Service = "kafka.amazonaws.com" }
    }]
  })
}

resource "aws_cloudwatch_log_group" "application" {
  name              = "/apps/orders"
  retention_in_days = local.first ? 7 : 0
  tags              = local.tags
}

resource "aws_cloudwatch_log_stream" "application" {
  name           = "main"
  log_group_name = aws_cloudwatch_log_group.application.name
}

resource "aws_acmpca_certificate_authority" "clients" {
  type = "ROOT"
  tags = local.tags
  certificate_authority_configuration {
    key_algorithm     = "RSA_2048"
    signing_algorithm = "SHA256WITHRSA"
    subject {
      common_name = "Kafka clients"
    }
  }
}

resource "aws_acmpca_certificate" "root" {
  certificate_authority_arn   = aws_acmpca_certificate_authority.clients.arn
  certificate_signing_request = aws_acmpca_certificate_authority.clients.certificate_signing_request
  signing_algorithm           = "SHA256WITHRSA"
  template_arn                = "arn:aws:acm-pca:::template/RootCACertificate/V1"
  validity {
    type  = "YEARS"
    value = 5
  }
}

resource "aws_acmpca_certificate_authority_certificate" "root" {
  certificate_authority_arn = aws_acmpca_certificate_authority.clients.arn
  certificate               = aws_acmpca_certificate.root.certificate
  certificate_chain         = aws_acmpca_certificate.root.certificate_chain
}
