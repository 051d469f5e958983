# CloudInstances explains the keys.
files:
  create.sh: rds/create.sh
  tables.sh: aws/tables.sh
  back-up.sh: rds/back-up.sh
  restore.sh: rds/restore.sh
values:
  kind: instance
  found: DBInstances[0]
  address: Endpoint.Address
  engine: mysql
  family: mysql
  parameters: |-
    ParameterName=require_secure_transport,ParameterValue=1,ApplyMethod=immediate \
        ParameterName=log_bin_trust_function_creators,ParameterValue=1,ApplyMethod=immediate \
        ParameterName=transaction_isolation,ParameterValue=READ-COMMITTED,ApplyMethod=immediate
  client: |-
    MYSQL_PWD=$password mysql --host="$address" --user=service --ssl-mode=VERIFY_IDENTITY \
      --ssl-ca=global-bundle.pem @database@ <schema.sql
mostGb: 65536
fast: {above: 12000, options: " --iops @operations@"}
create: >-
  With Amazon's program `aws`, and an account that may make databases, make the instance of class @class@, with its
  standby. Options behind the command say in which network, such as `--db-subnet-group-name NAME
  --vpc-security-group-ids ID`; without, it is the usual one of the account:
tables: >-
  Make the tables by `sh @cluster@/tables.sh`, on a machine in that network with `aws`, `mysql` and `jq`.
connection: >-
  the primary: `jdbc:mariadb://ADDRESS/@database@?sslMode=verify-full&connectTimeout=2000&socketTimeout=10000`, with the
  address that `tables.sh` prints, as user `service` with the password that AWS Secrets Manager keeps and renews.
  `serverSslCert` is `global-bundle.pem`. After a failover the address leads to the new primary: let Java keep addresses for a
  few seconds only (`networkaddress.cache.ttl`). After error 1205 or 1213 nothing has changed: run the transaction again.
backUp: >-
  AWS keeps each moment of the last seven days. Make a snapshot, which it keeps until somebody deletes it, once a month
  and before each large change.
check: >-
  `aws rds reboot-db-instance --force-failover --db-instance-identifier @cluster@` promotes the standby: calls go on after
  two minutes, and the last acknowledged row is there.
