#!/bin/sh
# Makes a server with the data of an earlier time, beside the other: SERVER-restored.
#
#   sh restore.sh SERVER GROUP [TIME]     such as 2027-01-31T12:00:00Z; without it, now
set -e
az postgres flexible-server restore --name "$1-restored" --resource-group "$2" \
  --source-server "$1" ${3:+--restore-time "$3"}
az postgres flexible-server update --name "$1-restored" --resource-group "$2" \
  --zonal-resiliency Enabled
