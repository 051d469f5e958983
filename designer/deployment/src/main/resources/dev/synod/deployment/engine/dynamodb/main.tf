locals {
  region = "{{region}}"
  tables = { for table in jsondecode(file("${path.module}/tables.json")) : "${table.region}/${table.name}" => table }
}

resource "aws_dynamodb_table" "main" {
  for_each = local.tables

  region                      = each.value.region
  name                        = "${each.value.name}.${var.environment}"
  hash_key                    = each.value.key
  range_key                   = try(each.value.sort.name, null)
  billing_mode                = each.value.capacity == null ? "PAY_PER_REQUEST" : "PROVISIONED"
  read_capacity               = try(each.value.capacity.reads, null)
  write_capacity              = try(each.value.capacity.writes, null)
  stream_enabled              = each.value.stream || length(each.value.replicas) > 0
  stream_view_type            = each.value.stream || length(each.value.replicas) > 0 ? "NEW_AND_OLD_IMAGES" : null
  deletion_protection_enabled = var.deletion_protection
  tags                        = local.tags

  attribute {
    name = each.value.key
    type = "S"
  }
  dynamic "attribute" {
    for_each = each.value.sort == null ? [] : [each.value.sort]
    content {
      name = attribute.value.name
      type = attribute.value.type
    }
  }
  point_in_time_recovery {
    enabled = true
  }
  dynamic "ttl" {
    for_each = each.value.expires ? ["expires"] : []
    content {
      enabled        = true
      attribute_name = ttl.value
    }
  }

  # A new table is throttled at first, unless it is created for its load.
  dynamic "warm_throughput" {
    for_each = each.value.warm == null ? [] : [each.value.warm]
    content {
      read_units_per_second  = warm_throughput.value.reads
      write_units_per_second = warm_throughput.value.writes
    }
  }
  dynamic "replica" {
    for_each = each.value.replicas
    content {
      region_name                 = replica.value
      consistency_mode            = "{{#strong}}STRONG{{/strong}}{{^strong}}EVENTUAL{{/strong}}"
      point_in_time_recovery      = true
      deletion_protection_enabled = var.deletion_protection
      propagate_tags              = true
    }
  }

  lifecycle {
    precondition {
      condition = toset([{{region-list}}]) == toset(flatten([
        for table in local.tables : concat([table.region], table.replicas) if table.name == each.value.name
      ]))
      error_message = "The design keeps ${each.value.name} in {{region-names}}, and in no other Region. Correct tables.json."
    }
    precondition {
      condition     = each.value.capacity == null || length(each.value.replicas) == 0
      error_message = "A global table cannot have fixed capacity. Set the capacity of ${each.value.name} to null in tables.json."
    }
  }
}

locals {
  policy = jsondecode(replace(file("${path.module}/policy.json"), ".ENVIRONMENT\"", ".${var.environment}\""))
  grants = [for grant in local.policy.Statement : grant if try(grant.Sid, "") != "NoEnvironment"]
}

resource "aws_iam_policy" "application" {
  name   = local.name
  policy = jsonencode({ Version = local.policy.Version, Statement = local.grants })
  tags   = local.tags
}
