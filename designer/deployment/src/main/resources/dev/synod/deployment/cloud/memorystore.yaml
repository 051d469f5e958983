# CloudInstances explains the keys.
files:
  create.sh: memorystore/create.sh
arguments: --network=projects/PROJECT/global/networks/NAME
create: >-
  With Google's program `gcloud`, its current project, and an account that may make caches, make @instances@ nodes of type
  @class@ in the network that you name. It needs a service connection policy for `gcp-memorystore-redis`:
connection: >-
  the cluster: `rediss://ADDRESS:6379`, with the address that `create.sh` prints, by a client for clusters. The password is
  an access token of the service's account, which has the role `roles/redis.dbConnectionUser`.
replicas: >-
  any replica, for reads that may be old: the same client, with `READONLY`.
backUp: >-
  Google makes a backup each day, and keeps it for a week.
check: >-
  `gcloud redis clusters describe @cluster@ --region=@region@` shows the shards and replicas of `create.sh`.
