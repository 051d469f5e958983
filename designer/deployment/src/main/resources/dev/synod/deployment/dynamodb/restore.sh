#!/bin/sh
# Makes tables with the data of an earlier time, beside the others: NAME.restored.
#
#   sh restore.sh [TIME]     such as 2026-01-31T12:00:00Z; without it, some minutes ago
set -e
if [ -n "$1" ]; then
  set -- --restore-date-time "$1"
else
  set -- --use-latest-restorable-time
fi
for table in @tables@; do
  aws dynamodb restore-table-to-point-in-time --region @region@ \
    --source-table-name "$table" --target-table-name "$table.restored" "$@" \
    --query TableDescription.TableStatus
done
for table in @tables@; do
  aws dynamodb wait table-exists --region @region@ --table-name "$table.restored"
done
