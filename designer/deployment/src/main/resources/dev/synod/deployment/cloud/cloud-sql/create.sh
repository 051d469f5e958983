#!/bin/sh
# Makes the instance, with a standby in another zone, the database and the service's user.
#
#   sh create.sh [OPTION...]     such as --network=NAME --no-assign-ip
set -e
gcloud sql instances create @cluster@ --region=@region@ --database-version=POSTGRES_@version@ \
  --edition=enterprise --tier=@class@ --availability-type=regional \
  --storage-type=SSD --storage-size=@gigabytes@GB --storage-auto-increase \
  --backup-start-time=03:00 --enable-point-in-time-recovery --retained-transaction-log-days=7 \
  --ssl-mode=ENCRYPTED_ONLY --deletion-protection "$@"
gcloud sql databases create @database@ --instance=@cluster@
gcloud sql users create service --instance=@cluster@
gcloud sql users set-password service --instance=@cluster@ --prompt-for-password
