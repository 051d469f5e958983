engine: ZooKeeper
aliases: [apache zookeeper, zk]
version: "3.9"
managedBy: nobody
conditionalWrites: setData with the version that was read; create fails if the node exists
enforces:
  - {invariant: lower-bound, how: setData with the version that was read}
  - {invariant: upper-bound, how: setData with the version that was read}
  - {invariant: unique, how: "a node for each text of the column, created in the multi that writes the value"}
  - {invariant: transition, how: setData with the version that was read}
transactions: {scope: all, isolation: serializable}
rangeScans: false
access: {order: none, expiry: none}
onlyIfRun: it is made for small coordination data
mostGb: 8 # as etcd: no document of its own names a number
gaps:
  - gap: It is made for coordination data, in values of bytes to kilobytes, and keeps all data in memory.
    source: {title: "ZooKeeper: Overview", address: "https://zookeeper.apache.org/doc/r3.9.3/zookeeperOver.html"}
    version: "3.9"
  - gap: A read that must not miss a write is as slow as a write, since only a write brings a server up to date for certain.
    source: {title: "ZooKeeper: Internals", address: "https://zookeeper.apache.org/doc/r3.9.3/zookeeperInternals.html"}
    version: "3.9"
configurations:
  - id: zookeeper
    configuration: a majority of the ensemble
    files: {checkedBy: rehearsal, version: "3.9", date: "2026-12-22"}
    replication: consensus
    promotion: automatic
    failover:
      seconds: 15
      basis: followers wait 10 s for a silent leader (syncLimit of 5 ticks of 2 s in zoo_sample.cfg); with the election and the clients' new connections, rehearsals took 13 s to 15 s
      source: {title: "ZooKeeper: Overview", address: "https://zookeeper.apache.org/doc/r3.9.3/zookeeperOver.html"}
    synchronous: true
    voters: {min: 3}
    votersAcrossRegions: true
    readReplicas: true
    reads: [latest, session, replica]
    ordersReads: true
    machinery: [{name: ZooKeeper server}]
    knobs:
      copies: the servers of the ensemble; observers only answer reads
      reads: one, the server that the session is connected to; the latest value needs a majority first
      writes: a majority of the voting servers
    promises:
      - guarantee: Writes are linearizable, and so is a read after a write of the same session.
        consistency: linearizable
        when: the session writes before it reads; sync() is not enough
        source: {title: "ZooKeeper: Internals", address: "https://zookeeper.apache.org/doc/r3.9.3/zookeeperInternals.html"}
        version: "3.9"
        checkedBy: documentation
      - guarantee: "Reads are sequentially consistent: each session sees updates in order and never goes back in time."
        consistency: sequential
        source: {title: "ZooKeeper: Internals", address: "https://zookeeper.apache.org/doc/r3.9.3/zookeeperInternals.html"}
        version: "3.9"
        checkedBy: documentation
      - guarantee: "The operations of a multi are atomic: all or none."
        isolation: serializable
        source: {title: "ZooKeeper: ZooKeeper.multi", address: "https://zookeeper.apache.org/doc/r3.9.3/apidocs/zookeeper-server/org/apache/zookeeper/ZooKeeper.html"}
        version: "3.9"
        checkedBy: documentation
