#!/bin/sh
# Makes a snapshot, which AWS keeps until somebody deletes it.
set -e
aws rds create-db-cluster-snapshot --region @region@ --db-cluster-identifier @cluster@ \
  --db-cluster-snapshot-identifier "@cluster@-$(date -u +%Y-%m-%d-%H-%M-%S)" \
  --query DBClusterSnapshot.DBClusterSnapshotIdentifier
