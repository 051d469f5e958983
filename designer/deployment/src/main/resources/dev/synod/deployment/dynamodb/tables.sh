#!/bin/sh
# Makes the tables, and keeps each second of their last 35 days.
set -e

# table NAME KEY [OPTION...]
table() {
  name=$1 key=$2
  shift 2
  aws dynamodb create-table --region @region@ --table-name "$name" \
    --attribute-definitions "AttributeName=$key,AttributeType=S" \
    --key-schema "AttributeName=$key,KeyType=HASH" \
    --billing-mode PAY_PER_REQUEST --deletion-protection-enabled "$@" \
    --query TableDescription.TableStatus
  aws dynamodb wait table-exists --region @region@ --table-name "$name"
@replicas@
  for region in @regions@; do
    aws dynamodb update-continuous-backups --region "$region" --table-name "$name" \
      --point-in-time-recovery-specification PointInTimeRecoveryEnabled=true \
      --query ContinuousBackupsDescription.ContinuousBackupsStatus
  done
  echo "$name is ready"
}

@calls@
