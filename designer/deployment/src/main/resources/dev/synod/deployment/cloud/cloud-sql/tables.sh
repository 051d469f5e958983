#!/bin/sh
# Makes the tables, as the service's user, and prints the address. Runs where the database can be
# reached.
set -e
cd "$(dirname "$0")"
# found PROPERTY: of the instance
found() {
  gcloud sql instances describe @cluster@ --format="value($1)"
}
address=$(found 'ipAddresses[0].ipAddress')
found serverCaCert.cert >server-ca.pem
psql "host=$address user=service dbname=@database@ sslmode=verify-ca sslrootcert=server-ca.pem" \
  -v ON_ERROR_STOP=1 -f schema.sql
echo "$address"
