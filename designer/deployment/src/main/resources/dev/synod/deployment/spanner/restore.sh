#!/bin/sh
# Makes another database with the data of an earlier time, of the last seven days:
#
#   sh restore.sh TIME     such as 2026-01-31T12:00:00Z
set -e
name=restored-$(date -u +%F-%H-%M)
gcloud spanner backups create "$name" --instance=@cluster@ --database=@database@ \
  --version-time="$1" --retention-period=30d
gcloud spanner databases restore --source-instance=@cluster@ --source-backup="$name" \
  --destination-instance=@cluster@ --destination-database="$name"
