managedBy: aws
compatible: MySQL
version: "8.4"
usage: {percent: 40.5, source: {title: "Stack Overflow: Developer Survey 2025, a copy of its table", address: "https://github.com/2014maximo/trucospadesarrollo/blob/5ec43c83e67c7f2a8362d717fe099b8bb53bb83a/src/app/shared/components/top-tecnology/constants/databases.constant.ts"}}
files: {checkedBy: parser, version: "8.4", date: "2026-12-23"}
replication: primary-standby
promotion: automatic
synchronous: true
voters: {min: 2, max: 2}
votersAcrossRegions: false
readReplicas: false
promises:
  - guarantee: Transactions are isolated as the SQL standard defines SERIALIZABLE.
    isolation: serializable
    when: isolation level SERIALIZABLE
    source: {title: "MySQL: Transaction Isolation Levels", address: "https://dev.mysql.com/doc/refman/8.4/en/innodb-transaction-isolation-levels.html"}
    version: "8.4"
    checkedBy: documentation
  - guarantee: A query sees everything that was committed before its snapshot.
    consistency: linearizable
    when: isolation level READ COMMITTED, or the first read of a transaction, on the primary; after a promotion only if it lost nothing
    source: {title: "MySQL: Consistent Nonlocking Reads", address: "https://dev.mysql.com/doc/refman/8.4/en/innodb-consistent-read.html"}
    version: "8.4"
    checkedBy: documentation
gaps:
  - gap: Isolation level REPEATABLE READ, the default, loses updates, and a transaction may see another one in part.
    source: {title: "Jepsen: MySQL 8.0.34", address: "https://jepsen.io/analyses/mysql-8.0.34"}
    version: 8.0.34
configurations:
  - id: rds-mysql
    engine: Amazon RDS for MySQL
    aliases: [rds, amazon rds, rds mysql, rds for mysql]
    configuration: Multi-AZ with one standby
    reads: [latest]
    machinery: [{name: RDS instance}]
    failover:
      seconds: 120
      basis: typically 60 to 120 s; more after large transactions
      source: {title: "Amazon RDS: Failing over a Multi-AZ DB instance", address: "https://docs.aws.amazon.com/AmazonRDS/latest/UserGuide/Concepts.MultiAZ.Failover.html"}
    knobs:
      copies: "--multi-az"
      reads: one, the primary
      writes: fixed, the primary and its standby
    promises:
      - guarantee: The standby in another Availability Zone gets each change synchronously, and takes over by itself.
        source: {title: "Amazon RDS: Multi-AZ DB instance deployments", address: "https://docs.aws.amazon.com/AmazonRDS/latest/UserGuide/Concepts.MultiAZSingleStandby.html"}
        version: "2026"
        checkedBy: documentation
    gaps:
      - gap: The standby answers no reads.
        source: {title: "Amazon RDS: Multi-AZ DB instance deployments", address: "https://docs.aws.amazon.com/AmazonRDS/latest/UserGuide/Concepts.MultiAZSingleStandby.html"}
        version: "2026"
  - id: aurora-mysql
    engine: Amazon Aurora MySQL
    aliases: [aurora, amazon aurora, aurora mysql]
    version: "8.0"
    files: {checkedBy: parser, version: "8.0", date: "2026-12-25"}
    configuration: a writer and a replica that takes over
    reads: [latest, replica]
    machinery: [{name: Aurora cluster}]
    failover:
      seconds: 60
      basis: typically less than 60 s, and often less than 30 s
      source: {title: "Amazon Aurora: High availability", address: "https://docs.aws.amazon.com/AmazonRDS/latest/AuroraUserGuide/Concepts.AuroraHighAvailability.html"}
    knobs:
      copies: instances of the cluster; the storage always has copies in three Availability Zones
      reads: "one: the writer, or any replica"
      writes: fixed, most of six storage nodes
    promises:
      - guarantee: A write is on storage nodes in several Availability Zones before it is acknowledged.
        source: {title: "Amazon Aurora: High availability", address: "https://docs.aws.amazon.com/AmazonRDS/latest/AuroraUserGuide/Concepts.AuroraHighAvailability.html"}
        version: "2026"
        checkedBy: documentation
    gaps:
      - gap: Replicas may return values that are some milliseconds old.
        source: {title: "Amazon Aurora: Replication", address: "https://docs.aws.amazon.com/AmazonRDS/latest/AuroraUserGuide/Aurora.Replication.html"}
        version: "2026"
