#!/bin/sh
# Makes another account with the data of an earlier time, of the last seven days:
#
#   sh restore.sh ACCOUNT RESOURCE-GROUP TIME     such as 2026-01-31T12:00:00Z
set -e
az cosmosdb restore --account-name "$1" --resource-group "$2" --restore-timestamp "$3" \
  --location @region@ --target-database-account-name "$1-restored"
