# CloudInstances explains the keys.
files:
  create.sh: azure/create.sh
  tables.sh: azure/tables.sh
  restore.sh: azure/restore.sh
mostGb: 32767
names: "server=@system@-postgresql group=@system@   # a name that no other server in Azure has, and your group"
arguments: '"$server" "$group"'
create: >-
  With Microsoft's program `az`, and an account that may make databases, make the server of type @class@, with its standby.
  Its answer has the password of the service's user. Further options say in which network, such as `--vnet NAME --subnet
  NAME`; without, it has a public address, and `--public-access` says who may use it:
tables: >-
  Make the tables by `sh @cluster@/tables.sh "$server"`, on a machine in that network with `psql` 16 or newer.
connection: >-
  the primary: `jdbc:postgresql://SERVER.postgres.database.azure.com/@database@?sslmode=verify-full&sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory&stringtype=unspecified`,
  as user `service`. After a failover the address leads to the new primary: let Java keep addresses for a few seconds only
  (`networkaddress.cache.ttl`), and set `connectTimeout` and `socketTimeout`.
backUp: >-
  Azure makes a backup each night, and keeps each moment of the last seven days.
check: >-
  `az postgres flexible-server restart --failover Forced`, with the server's name and group, promotes the standby: calls go
  on after two minutes, and the last acknowledged row is there.
