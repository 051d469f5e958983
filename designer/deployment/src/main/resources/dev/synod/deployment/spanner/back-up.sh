#!/bin/sh
# Makes a backup beside those of each night, which Spanner keeps for a year.
set -e
gcloud spanner backups create "backup-$(date -u +%F-%H-%M-%S)" \
  --instance=@cluster@ --database=@database@ --retention-period=365d
