#!/bin/sh
# Makes the tables, as the service's user, and prints the address. Runs where the database can be
# reached.
set -e
cd "$(dirname "$0")"
# found PATH: a property of the database
found() {
  aws rds describe-db-@kind@s --region @region@ --db-@kind@-identifier @cluster@ \
    --query "@found@.$1" --output text
}
address=$(found @address@)
secret=$(found MasterUserSecret.SecretArn)
password=$(aws secretsmanager get-secret-value --region @region@ --secret-id "$secret" \
  --query SecretString --output text | jq -r .password)
[ -f global-bundle.pem ] ||
  curl -fsSO https://truststore.pki.rds.amazonaws.com/global/global-bundle.pem
@client@
echo "$address"
