#!/bin/sh
# Makes a backup of each table, which DynamoDB keeps until somebody deletes it.
set -e
now=$(date -u +%FT%H.%M.%S)
for table in @tables@; do
  aws dynamodb create-backup --region @region@ --table-name "$table" --backup-name "$table-$now"
done
