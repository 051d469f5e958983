#!/bin/sh
# Makes the tables, as the service's user: sh tables.sh SERVER. Runs where the database can be reached.
set -e
cd "$(dirname "$0")"
address=$1.postgres.database.azure.com
psql "host=$address user=service dbname=@database@ sslmode=verify-full sslrootcert=system" \
  -v ON_ERROR_STOP=1 -f schema.sql
