engine: CockroachDB
aliases: [cockroach, crdb]
version: "26.2"
licence:
  name: CockroachDB Software License
  condition: it needs a licence key, which companies with a revenue of 10 million US dollars or more pay for
  source: {title: "CockroachDB: Licensing FAQs", address: "https://www.cockroachlabs.com/docs/v26.2/licensing-faqs"}
usage: {percent: 1, querying: 55.6, source: {title: "Stack Overflow: Developer Survey 2025, a copy of its table", address: "https://github.com/2014maximo/trucospadesarrollo/blob/5ec43c83e67c7f2a8362d717fe099b8bb53bb83a/src/app/shared/components/top-tecnology/constants/databases.constant.ts"}}
files: {checkedBy: documentation, version: "26.2", date: "2026-12-22"}
configurations:
  - id: cockroachdb
    configuration: a majority of the copies of each range of keys
    replication: consensus
    promotion: automatic
    failover:
      seconds: 5
      basis: detecting the dead node, electing a leader and moving the lease take a few seconds
      source: {title: "CockroachDB: Replication Layer", address: "https://www.cockroachlabs.com/docs/v26.2/architecture/replication-layer"}
    oldReads:
      seconds: 4.2
      basis: other copies answer only for closed timestamps, before which no write can happen
      source: {title: "CockroachDB: Follower Reads", address: "https://www.cockroachlabs.com/docs/v26.2/follower-reads"}
    synchronous: true
    voters: {min: 3}
    votersAcrossRegions: true
    readReplicas: true
    reads: [latest, replica]
    partitioning: [range, hash]
    machinery: [{name: CockroachDB node}]
    extraCost:
      cost: a company with a revenue of 10 million US dollars a year or more needs a paid licence of CockroachDB, whose price is not public
      source: {title: "CockroachDB: Licensing FAQs", address: "https://www.cockroachlabs.com/docs/v26.2/licensing-faqs"}
    knobs:
      copies: num_voters and num_replicas of a zone configuration, or ALTER DATABASE ... SURVIVE
      reads: the leaseholder; with AS OF SYSTEM TIME any copy
      writes: a majority of num_voters
    promises:
      - guarantee: Transactions have the effect of running one after the other.
        isolation: serializable
        when: isolation level SERIALIZABLE, the default
        source: {title: "CockroachDB: Transactions", address: "https://www.cockroachlabs.com/docs/v26.2/transactions"}
        version: "26.2"
        checkedBy: documentation
      - guarantee: A read sees everything that was committed before its transaction began.
        consistency: linearizable
        when: the nodes' clocks differ by less than --max-offset
        source: {title: "CockroachDB: Transaction Layer", address: "https://www.cockroachlabs.com/docs/v26.2/architecture/transaction-layer"}
        version: "26.2"
        checkedBy: documentation
    gaps:
      - gap: It needs a licence key. Without one, no more than 5 transactions are open at a time after the first 7 days. The free licence is for companies with a revenue below 10 million US dollars a year, and their clusters must send telemetry.
        source: {title: "CockroachDB: Licensing FAQs", address: "https://www.cockroachlabs.com/docs/v26.2/licensing-faqs"}
        version: "26.2"
      - gap: Serializable, but not strictly. Transactions on different keys may take effect out of real-time order.
        source: {title: "Jepsen: CockroachDB beta-20160829", address: "https://jepsen.io/analyses/cockroachdb-beta-20160829"}
        version: beta-20160829
