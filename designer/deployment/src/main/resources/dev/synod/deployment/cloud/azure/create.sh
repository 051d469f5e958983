#!/bin/sh
# Makes the server, with a standby in another zone, and the database: sh create.sh SERVER GROUP [OPTION...]
set -e
server=$1 group=$2
shift 2
az postgres flexible-server create --name "$server" --resource-group "$group" \
  --location @region@ --version @version@ --tier GeneralPurpose --sku-name @class@ \
  --zonal-resiliency Enabled --storage-size @gigabytes@ --storage-auto-grow Enabled \
  --backup-retention 7 --admin-user service --yes "$@"
az postgres flexible-server db create --server-name "$server" --resource-group "$group" \
  --database-name @database@
