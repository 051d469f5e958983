usage: {percent: 24, source: {title: "Stack Overflow: Developer Survey 2025 (third-party copy)", address: "https://github.com/2014maximo/trucospadesarrollo/blob/5ec43c83e67c7f2a8362d717fe099b8bb53bb83a/src/app/shared/components/top-tecnology/constants/databases.constant.ts"}}
replication: consensus
promotion: automatic
failover:
  seconds: 12
  detectionSeconds: 10
  basis: the median time to elect a new primary does not exceed 12 s
  source: {title: "MongoDB: Replica Set Elections", address: "https://www.mongodb.com/docs/v8.3/core/replica-set-elections/"}
synchronous: true
# https://www.mongodb.com/docs/manual/core/replica-set-members/
voters: {min: 3, max: 7, mostMembers: 50}
votersAcrossRegions: true
readReplicas: true
reads: [latest, session, replica]
conditionalWrites: an update that filters by the old value; an insert fails if the _id exists
enforces:
  - {invariant: lower-bound, how: an update whose filter excludes values that are too low}
  - {invariant: upper-bound, how: an update whose filter excludes values that are too high}
  - {invariant: transition, how: an update whose filter lists the allowed old states}
transactions: {scope: all, isolation: snapshot-isolation}
rangeScans: true
access: {order: any, expiry: any}
knobs:
  copies: the members of the replica set
  reads: "readConcern: linearizable, majority or local; readPreference"
  writes: "writeConcern: majority, or a number"
promises:
  - guarantee: A read reflects all writes that a majority had acknowledged before it began.
    consistency: linearizable
    when: This requires linearizable read concern, majority write concern, and a filter that identifies a single document.
    source: {title: "MongoDB: Read Concern linearizable", address: "https://www.mongodb.com/docs/v8.3/reference/read-concern-linearizable/"}
    version: "8.3"
    checkedBy: documentation
  - guarantee: In Jepsen's tests, single-document reads, writes and compare-and-set operations were linearizable, including during shard rebalancing and network partitions.
    consistency: linearizable
    when: This requires linearizable read concern and majority write concern.
    source: {title: "Jepsen: MongoDB 3.6.4", address: "https://jepsen.io/blog/2018-10-23-mongodb-3.6.4"}
    version: 3.6.4
    checkedBy: jepsen
  - guarantee: A session reads its own writes, in causal order.
    consistency: causal
    when: This requires a causally consistent session with majority read concern and majority write concern.
    source: {title: "MongoDB: Causal Consistency and Read and Write Concerns", address: "https://www.mongodb.com/docs/v8.3/core/causal-consistency-read-write-concerns/"}
    version: "8.3"
    checkedBy: documentation
  - guarantee: A transaction reads from a snapshot of majority-committed data.
    isolation: snapshot-isolation
    when: This requires snapshot read concern and majority write concern.
    source: {title: "MongoDB: Read Concern snapshot", address: "https://www.mongodb.com/docs/manual/reference/read-concern-snapshot/"}
    version: "8.3"
    checkedBy: documentation
gaps:
  - gap: In Jepsen's tests, transactions violated snapshot isolation even at the strongest read and write concerns. MongoDB attributed this to a bug, with a fix scheduled for 4.2.8.
    source: {title: "Jepsen: MongoDB 4.2.6", address: "https://jepsen.io/analyses/mongodb-4.2.6"}
    version: 4.2.6
clients:
  driverTimeout: true
  staleReads: any-node
  hiddenStandby: false
  connections: null
  setsLimit: false
  pooler: null
  usualPooler: null
  readToken: {name: the operation time of a causally consistent session, carriedBy: driver, source: {title: "MongoDB: Causal Consistency and Read and Write Concerns", address: "https://www.mongodb.com/docs/v8.3/core/causal-consistency-read-write-concerns/"}}
storage: {keys: documents, logStructured: false, rowFormat: null, logOnVolume: null, bulkExpiry: null, standbyFeedback: null}
workarounds: {otherRegion: null}
# mongodb.com/docs/manual/core/transactions-production-consideration. Drivers split a bulk write above maxWriteBatchSize or
# maxMessageSizeBytes, so it has no limit.
requests: {transactionSeconds: {value: 60, setting: transactionLifetimeLimitSeconds}}
events: {relay: {kind: change-stream, name: a MongoDB change stream}, position: none, noTaskQueue: null}
outline: {variant: null, voter: replica, leadersInOneZone: false, sidecars: []}
configurations:
  - engine: MongoDB
    aliases: [mongo]
    version: "9.0"
    licence:
      name: SSPL 1
      condition: offering it to third parties as a service requires publishing the source code of that service
      source: {title: "MongoDB: LICENSE-Community.txt", address: "https://github.com/mongodb/mongo/blob/master/LICENSE-Community.txt"}
    files: {checkedBy: parser, version: "8.3", date: "2026-12-22"}
    managedBy: nobody
    configurations:
      - id: mongodb
        configuration: a replica set
        enforces: [{invariant: unique, how: a unique index}]
        machinery: [{name: mongod}]
      - id: mongodb-sharded
        configuration: a sharded cluster of replica sets
        outline: {variant: sharding, leadersInOneZone: true, sidecars: [{process: mongos, beside: each-node}, {process: config server, beside: voters-of-one-shard}]}
        partitioning: [hash, range]
        access: {order: none, expiry: any}
        ownMachines: true
        machinery: [{name: mongod}, {name: config servers}, {name: mongos}]
        gaps:
          - gap: A unique index must have the shard key as a prefix. Other unique fields need a separate collection, which must be updated in the same transaction as the field.
            source: {title: "MongoDB: Enforce Uniqueness on a Field That Is Not the Shard Key", address: "https://www.mongodb.com/docs/v8.3/tutorial/enforce-uniqueness-on-non-shard-key-field/"}
            version: "8.3"
  - engine: MongoDB Atlas
    aliases: [atlas]
    compatible: MongoDB
    onlyIfRun: requires a contract with another vendor; list MongoDB in `engines.have` to consider it
    version: "8.0"
    files: {checkedBy: documentation, version: "8.0", date: "2026-12-27"}
    gaps:
      - gap: The IOPS of a node depend on its storage size, and Synod does not size them. Test a write-heavy load.
        source: {title: "MongoDB Atlas: Customize Cluster Storage", address: "https://www.mongodb.com/docs/atlas/customize-storage/"}
        version: "2026"
      - gap: The tiers M10 and M20 are for low traffic. MongoDB recommends M30 or larger for other production use.
        source: {title: "MongoDB Atlas: Cluster Sizing and Tier Selection", address: "https://www.mongodb.com/docs/atlas/sizing-tier-selection/"}
        version: "2026"
    configurations:
      - enforces: [{invariant: unique, how: a unique index}]
        machinery: [{name: Atlas cluster}]
        configurations:
          - {id: atlas-aws, managedBy: aws, configuration: a replica set on AWS}
          - {id: atlas-google-cloud, managedBy: google-cloud, configuration: a replica set on Google Cloud}
          - {id: atlas-azure, managedBy: azure, configuration: a replica set on Azure}
      - partitioning: [hash, range]
        access: {order: none, expiry: any}
        ownMachines: true
        machinery: [{name: Atlas cluster}, {name: shard keys}]
        outline: {leadersInOneZone: true, sidecars: [{process: mongos, beside: each-node}, {process: config server, beside: voters-of-one-shard}]}
        gaps:
          - gap: A unique index must have the shard key as a prefix. Other unique fields need a separate collection, which must be updated in the same transaction as the field.
            source: {title: "MongoDB: Enforce Uniqueness on a Field That Is Not the Shard Key", address: "https://www.mongodb.com/docs/v8.3/tutorial/enforce-uniqueness-on-non-shard-key-field/"}
            version: "8.3"
          - gap: Atlas may add dedicated config servers, which the cost estimate does not include.
            source: {title: "MongoDB Atlas: Cluster Configuration Costs", address: "https://www.mongodb.com/docs/atlas/billing/cluster-configuration-costs/"}
            version: "2026"
        configurations:
          - {id: atlas-aws-sharded, managedBy: aws, configuration: a sharded cluster on AWS}
          - {id: atlas-google-cloud-sharded, managedBy: google-cloud, configuration: a sharded cluster on Google Cloud}
          - {id: atlas-azure-sharded, managedBy: azure, configuration: a sharded cluster on Azure}
