engine: YugabyteDB
aliases: [yugabyte]
version: "2026.1"
licence:
  name: Apache License 2.0
  source: {title: "YugabyteDB: LICENSE.md", address: "https://github.com/yugabyte/yugabyte-db/blob/master/LICENSE.md"}
files: {checkedBy: documentation, version: "2026.1", date: "2026-12-22"}
usage: {percent: 0, querying: 55.6, source: {title: "Stack Overflow: Developer Survey 2025, a copy of its table", address: "https://github.com/2014maximo/trucospadesarrollo/blob/5ec43c83e67c7f2a8362d717fe099b8bb53bb83a/src/app/shared/components/top-tecnology/constants/databases.constant.ts"}}
configurations:
  - id: yugabytedb
    configuration: a majority of the copies of each tablet
    replication: consensus
    promotion: automatic
    failover:
      seconds: 3
      basis: the tablets of a lost node elect new leaders within about 3 s
      source: {title: "YugabyteDB: Handling node failures", address: "https://docs.yugabyte.com/stable/explore/fault-tolerance/macos"}
    oldReads:
      seconds: 1
      basis: reads name a timestamp, which must be older than the maximum clock skew
      source: {title: "YugabyteDB: Follower reads", address: "https://docs.yugabyte.com/stable/additional-features/follower-reads/"}
    synchronous: true
    voters: {min: 3}
    votersAcrossRegions: true
    readReplicas: true
    reads: [latest, replica]
    partitioning: [hash, range]
    machinery: [{name: YB-TServer}, {name: YB-Master}]
    knobs:
      copies: the replication factor, or a tablespace
      reads: one, the leader; with yb_read_from_followers any copy
      writes: a majority of the copies
    promises:
      - guarantee: Transactions have the effect of running one after the other.
        isolation: serializable
        when: isolation level SERIALIZABLE
        source: {title: "YugabyteDB: Transaction isolation levels", address: "https://docs.yugabyte.com/stable/architecture/transactions/isolation-levels/"}
        version: "2026.1"
        checkedBy: documentation
      - guarantee: Operations on one row are atomic, in real-time order.
        consistency: linearizable
        source: {title: "YugabyteDB: Design goals", address: "https://docs.yugabyte.com/stable/architecture/design-goals/"}
        version: "2026.1"
        checkedBy: documentation
    gaps:
      - gap: By default (--durable_wal_write=false) a write is acknowledged up to a second before it is on disk. A power failure of a majority of its copies loses it. The generated settings switch this off.
        source: {title: "YugabyteDB: yb-tserver", address: "https://docs.yugabyte.com/stable/reference/configuration/yb-tserver/"}
        version: "2026.1"
