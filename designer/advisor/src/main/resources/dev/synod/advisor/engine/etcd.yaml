engine: etcd
version: "3.5"
licence:
  name: Apache License 2.0
  source: {title: "etcd: LICENSE", address: "https://github.com/etcd-io/etcd/blob/main/LICENSE"}
managedBy: nobody
conditionalWrites: a transaction that compares versions or values first
enforces:
  - {invariant: lower-bound, how: a transaction that compares the old value first}
  - {invariant: upper-bound, how: a transaction that compares the old value first}
  - {invariant: unique, how: "a key for each text of the column, created in the transaction that writes the value"}
  - {invariant: transition, how: a transaction that compares the old state first}
transactions: {scope: all, isolation: strict-serializable}
rangeScans: true
access: {order: none, expiry: none}
onlyIfRun: it is made for small coordination data
mostGb: 8
configurations:
  - id: etcd
    configuration: a majority of the members
    files: {checkedBy: rehearsal, version: "3.5", date: "2026-12-22"}
    replication: consensus
    promotion: automatic
    failover:
      seconds: 3
      basis: an election starts 1 s to 2 s after the leader's last heartbeat (--election-timeout); clients that wait for the lost member try another one after a second
      source: {title: "etcd: Tuning", address: "https://etcd.io/docs/v3.5/tuning/"}
    synchronous: true
    voters: {min: 3, max: 7}
    votersAcrossRegions: true
    readReplicas: false
    reads: [latest, replica]
    machinery: [{name: etcd member}]
    knobs:
      copies: the members of the cluster
      reads: a majority confirms the leader; a serializable request reads any member
      writes: a majority of the members
    promises:
      - guarantee: Operations and transactions have the effect of running one after the other, in real-time order.
        consistency: linearizable
        isolation: strict-serializable
        source: {title: "etcd: API guarantees", address: "https://etcd.io/docs/v3.5/learning/api_guarantees/"}
        version: "3.5"
        checkedBy: documentation
      - guarantee: Operations on single keys and transactions over several were strictly serializable.
        consistency: linearizable
        isolation: strict-serializable
        source: {title: "Jepsen: etcd 3.4.3", address: "https://jepsen.io/blog/2020-01-30-etcd-3.4.3"}
        version: 3.4.3
        checkedBy: jepsen
    gaps:
      - gap: "A lock alone does not guarantee mutual exclusion: two clients may believe that they hold it."
        source: {title: "Jepsen: etcd 3.4.3", address: "https://jepsen.io/blog/2020-01-30-etcd-3.4.3"}
        version: 3.4.3
      - gap: It is made for small values such as metadata. The default limit is 2 GB, the suggested maximum 8 GB.
        source: {title: "etcd: System limits", address: "https://etcd.io/docs/v3.5/dev-guide/limit/"}
        version: "3.5"
