engine: MySQL
version: "8.4"
transactions: {scope: all, isolation: serializable, prepared: true}
licence:
  name: GPL 2
  source: {title: "MySQL: README", address: "https://github.com/mysql/mysql-server/blob/trunk/README"}
usage: {percent: 40.5, source: {title: "Stack Overflow: Developer Survey 2025, a copy of its table", address: "https://github.com/2014maximo/trucospadesarrollo/blob/5ec43c83e67c7f2a8362d717fe099b8bb53bb83a/src/app/shared/components/top-tecnology/constants/databases.constant.ts"}}
files: {checkedBy: parser, version: "9.6", date: "2026-12-22"}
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
  - id: mysql
    configuration: a single server
    replication: single-server
    promotion: none
    synchronous: false
    voters: {min: 1, max: 1}
    votersAcrossRegions: false
    readReplicas: false
    reads: [latest]
    machinery: [{name: MySQL server}]
    knobs: {copies: one, reads: one, writes: one}
  - id: mysql-semisynchronous
    configuration: a source and semi-synchronous replicas, promoted manually
    files: {checkedBy: rehearsal, version: "9.6", date: "2026-12-23"}
    replication: primary-standby
    promotion: manual
    synchronous: true
    voters: {min: 3}
    votersAcrossRegions: true
    readReplicas: true
    reads: [latest, replica]
    machinery: [{name: MySQL server}]
    knobs:
      copies: a replica is a server with CHANGE REPLICATION SOURCE TO
      reads: "one: the source, or any replica"
      writes: 1 + rpl_semi_sync_source_wait_for_replica_count
    promises:
      - guarantee: A commit is acknowledged when the configured number of replicas has received it.
        when: they answer within rpl_semi_sync_source_timeout
        source: {title: "MySQL: Configuring Semisynchronous Replication", address: "https://dev.mysql.com/doc/refman/8.4/en/replication-semisync-interface.html"}
        version: "8.4"
        checkedBy: documentation
    gaps:
      - gap: When replicas do not answer in time, the source stops waiting for them.
        source: {title: "MySQL: Configuring Semisynchronous Replication", address: "https://dev.mysql.com/doc/refman/8.4/en/replication-semisync-interface.html"}
        version: "8.4"
      - gap: Transactions in a cluster with readable replicas violated isolation level SERIALIZABLE.
        source: {title: "Jepsen: MySQL 8.0.34", address: "https://jepsen.io/analyses/mysql-8.0.34"}
        version: 8.0.34, on Amazon RDS
