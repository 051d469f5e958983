engine: Google Spanner
aliases: [spanner, cloud spanner, google cloud spanner]
version: "2026"
files: {checkedBy: parser, version: "2026", date: "2026-12-22"}
managedBy: google-cloud
conditionalWrites: a read-write transaction; INSERT fails if the key exists
enforces:
  - {invariant: lower-bound, how: a CHECK constraint}
  - {invariant: upper-bound, how: a CHECK constraint}
  - {invariant: unique, how: a UNIQUE index}
  - {invariant: foreign-key, how: a FOREIGN KEY constraint}
  - {invariant: transition, how: UPDATE ... WHERE the old state allows the transition}
transactions: {scope: all, isolation: strict-serializable}
replication: consensus
promotion: automatic
synchronous: true
readReplicas: true
reads: [latest, replica]
partitioning: [range]
rangeScans: true
access: {order: locking, expiry: none}
machinery: [{name: Spanner instance}]
knobs:
  copies: the instance configuration
  reads: the leader confirms a strong read; a stale read takes any copy
  writes: a majority of the voting copies
promises:
  - guarantee: Transactions have the effect of running one after the other, in real-time order (external consistency).
    consistency: linearizable
    isolation: strict-serializable
    when: serializable isolation, the default
    source: {title: "Spanner: TrueTime and external consistency", address: "https://docs.cloud.google.com/spanner/docs/true-time-external-consistency"}
    version: "2026"
    checkedBy: documentation
  - guarantee: A write is committed when a majority of the voting copies has accepted it.
    source: {title: "Spanner: Replication", address: "https://docs.cloud.google.com/spanner/docs/replication"}
    version: "2026"
    checkedBy: documentation
configurations:
  - id: spanner-regional
    configuration: one region
    voters: {min: 3, max: 3}
    votersAcrossRegions: false
  - id: spanner-multi-region
    configuration: several regions
    voters: {min: 5, max: 6}
    votersAcrossRegions: true
    gaps:
      - gap: Google has fixed which regions can be used together. Only copies for reads can be added.
        source: {title: "Spanner: Instance configurations", address: "https://docs.cloud.google.com/spanner/docs/instance-configurations"}
        version: "2026"
