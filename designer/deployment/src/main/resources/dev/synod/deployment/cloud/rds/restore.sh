#!/bin/sh
# Makes an instance with the data of an earlier time, beside the other: @cluster@-restored.
#
#   sh restore.sh [TIME]     such as 2027-01-31T12:00:00Z; without it, some minutes ago
set -e
if [ -n "$1" ]; then
  set -- --restore-time "$1"
else
  set -- --use-latest-restorable-time
fi
aws rds restore-db-instance-to-point-in-time --region @region@ \
  --source-db-instance-identifier @cluster@ --target-db-instance-identifier @cluster@-restored \
  --db-instance-class @class@ --multi-az --db-parameter-group-name @cluster@ \
  --deletion-protection --no-publicly-accessible "$@" \
  --query DBInstance.DBInstanceStatus
aws rds wait db-instance-available --region @region@ \
  --db-instance-identifier @cluster@-restored
