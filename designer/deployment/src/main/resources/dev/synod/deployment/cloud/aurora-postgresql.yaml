# CloudInstances explains the keys.
files:
  create.sh: aurora/create.sh
  tables.sh: aws/tables.sh
  back-up.sh: aurora/back-up.sh
  restore.sh: aurora/restore.sh
values:
  kind: cluster
  found: DBClusters[0]
  address: Endpoint
  engine: aurora-postgresql
  parameters: ParameterName=rds.force_ssl,ParameterValue=1,ApplyMethod=immediate
  client: |-
    PGPASSWORD=$password psql \
      "host=$address user=service dbname=@database@ sslmode=verify-full sslrootcert=global-bundle.pem" \
      -v ON_ERROR_STOP=1 -f schema.sql
create: >-
  With Amazon's program `aws`, and an account that may make databases, make the cluster with @instances@ instances
  of class @class@. Options behind the command say in which network, such as `--db-subnet-group-name NAME
  --vpc-security-group-ids ID`; without, it is the usual one of the account:
tables: >-
  Make the tables by `sh @cluster@/tables.sh`, on a machine in that network with `aws`, `psql` and `jq`.
connection: >-
  the primary: `jdbc:postgresql://ADDRESS/@database@?sslmode=verify-full&stringtype=unspecified`, with the address that
  `tables.sh` prints, as user `service` with the password that AWS Secrets Manager keeps and renews. `sslrootcert` is
  `global-bundle.pem`. After a failover the address leads to the new primary: let Java keep addresses for a few seconds
  only (`networkaddress.cache.ttl`), and set `connectTimeout` and `socketTimeout`.
replicas: >-
  any replica: the same with the cluster's reader address, `ReaderEndpoint`.
backUp: >-
  AWS keeps each moment of the last seven days. Make a snapshot, which it keeps until somebody deletes it, once a month
  and before each large change.
check: >-
  `aws rds failover-db-cluster --db-cluster-identifier @cluster@` promotes a replica: calls go on after less than a minute,
  and the last acknowledged row is there.
