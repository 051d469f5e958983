engine: BFT-SMaRt
aliases: [bftsmart, bft smart]
version: "2.0"
files: {checkedBy: documentation, version: "2.0", date: "2026-12-22"}
managedBy: nobody
conditionalWrites: the replicated service decides, since every copy runs it in the same order
enforces:
  - {invariant: lower-bound, how: the replicated service refuses operations that would break it}
  - {invariant: upper-bound, how: the replicated service refuses operations that would break it}
  - {invariant: unique, how: the replicated service refuses operations that would break it}
  - {invariant: transition, how: the replicated service refuses operations that would break it}
transactions: {scope: all, isolation: serializable}
rangeScans: true
access: {order: none, expiry: none}
onlyIfRun: as published, one lying replica can deceive its clients
mostGb: 8 # in memory, and sent whole; as etcd: no document of its own names a number
gaps:
  - gap: It is a library for your own Java service, not a database. The service must be deterministic.
    source: {title: "BFT-SMaRt: How BFT-SMaRt works", address: "https://github.com/bft-smart/library/wiki/How-BFT-SMaRt-works"}
    version: "2.0"
  - gap: By default, all processes share one key, which is only for tests.
    source: {title: "BFT-SMaRt: README", address: "https://github.com/bft-smart/library"}
    version: "2.0"
  - gap: Clients believe a replica that answers in the name of others. One that lies can make them accept any answer, until you change the library.
    source: {title: "BFT-SMaRt: NettyClientServerCommunicationSystemClientSide", address: "https://github.com/bft-smart/library/blob/v2.0/src/main/java/bftsmart/communication/client/netty/NettyClientServerCommunicationSystemClientSide.java"}
    version: "2.0"
  - gap: Replicas believe the number that another one sends when it connects, so one that lies can vote for others.
    source: {title: "BFT-SMaRt: ServersCommunicationLayer", address: "https://github.com/bft-smart/library/blob/v2.0/src/main/java/bftsmart/communication/server/ServersCommunicationLayer.java"}
    version: "2.0"
  - gap: A replica that lost its disk does not get the state back from the others, until you change the library. The next loss then stops the service.
    source: {title: "BFT-SMaRt: DiskStateLog", address: "https://github.com/bft-smart/library/blob/v2.0/src/main/java/bftsmart/tom/server/defaultservices/DiskStateLog.java"}
    version: "2.0"
configurations:
  - id: bftsmart
    configuration: more than two thirds of the copies agree
    replication: byzantine
    promotion: automatic
    failover:
      seconds: 6
      basis: every 2 s (system.totalordermulticast.timeout), replicas look for requests that have waited as long; they pass them on first, and replace the leader the next time
      source: {title: "BFT-SMaRt: RequestsTimer", address: "https://github.com/bft-smart/library/blob/v2.0/src/main/java/bftsmart/tom/leaderchange/RequestsTimer.java"}
    synchronous: true
    voters: {min: 4}
    votersAcrossRegions: true
    readReplicas: false
    reads: [latest]
    machinery: [{name: BFT-SMaRt replica}]
    knobs:
      copies: system.servers.num, 3f + 1 for f Byzantine replicas (system.servers.f)
      reads: invokeOrdered
      writes: invokeOrdered
    promises:
      - guarantee: All correct copies run the same operations in the same order, if at most f of 3f + 1 are Byzantine.
        consistency: linearizable
        isolation: serializable
        source: {title: "BFT-SMaRt: How BFT-SMaRt works", address: "https://github.com/bft-smart/library/wiki/How-BFT-SMaRt-works"}
        version: "2.0"
        checkedBy: documentation
