#!/bin/sh
# Makes a cluster with the data of an earlier time, beside the other: @cluster@-restored.
#
#   sh restore.sh [TIME]     such as 2027-01-31T12:00:00Z; without it, some minutes ago
set -e
if [ -n "$1" ]; then
  set -- --restore-to-time "$1"
else
  set -- --use-latest-restorable-time
fi
aws rds restore-db-cluster-to-point-in-time --region @region@ \
  --source-db-cluster-identifier @cluster@ --db-cluster-identifier @cluster@-restored \
  --db-cluster-parameter-group-name @cluster@ --deletion-protection "$@" \
  --query DBCluster.Status
for number in $(seq @instances@); do
  aws rds create-db-instance --region @region@ \
    --db-instance-identifier "@cluster@-restored-$number" \
    --db-cluster-identifier @cluster@-restored --engine @engine@ \
    --db-instance-class @class@ --no-publicly-accessible \
    --query DBInstance.DBInstanceStatus
done
for number in $(seq @instances@); do
  aws rds wait db-instance-available --region @region@ \
    --db-instance-identifier "@cluster@-restored-$number"
done
