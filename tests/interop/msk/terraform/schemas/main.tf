# A Glue registry with a schema in each format. The second revision changes their settings and adds versions.
variable "revision" {
  type = number
}

resource "aws_glue_registry" "shop" {
  registry_name = "shop"
  description   = "Revision ${var.revision}"
  tags          = { "only-in-${var.revision}" = "yes" }
}

resource "aws_glue_schema" "orders" {
  for_each = {
    AVRO     = jsonencode({ type = "record", name = "Order", fields = [{ name = "total", type = var.revision == 1 ? "int" : "long" }] })
    JSON     = jsonencode({ type = "string", maxLength = var.revision })
    PROTOBUF = "syntax = \"proto3\";\n\nmessage Order {\n  int${32 * var.revision} total = 1;\n}\n"
  }
  schema_name       = lower(each.key)
  registry_arn      = aws_glue_registry.shop.arn
  data_format       = each.key
  schema_definition = each.value
  compatibility     = var.revision == 1 ? "FULL" : "BACKWARD_ALL"
  description       = "Revision ${var.revision}"
  tags              = { "only-in-${var.revision}" = "yes" }
}
