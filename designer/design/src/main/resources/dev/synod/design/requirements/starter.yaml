# yaml-language-server: $schema=requirements.schema.json
#
# What the system needs, not how it is built. An architecture for it:
#
#   ./synod design ${file}

system: "${name}"
regions: [${regions}] # ${places}

# Kinds of data, with reads and writes a second over all regions. A rate for each region is
# written {${first}: 100}.
#
# never: what must never happen to the data
#   lost         an acknowledged write is lost, by a failure or by a concurrent write
#   stale        a read misses an acknowledged write
#   duplicated   an entry is made twice
#   negative     a quantity falls below zero
#   down         calls fail for more than a minute when a machine or a zone does, or for more than
#                an hour when a region does
#   unavailable  calls fail in a region that is cut off from the others
dataClasses:
  - {id: orders, reads: 200, writes: 50, never: [lost, duplicated, down]}
  - {id: stock, reads: 500, writes: 40, never: [lost, negative, down]}
  - {id: carts, reads: 800, writes: 300, never: [unavailable]}
  - {id: catalogue, reads: 5k, writes: 1, staleness: 10s, slo: {read: 30ms}}

# More that can be said, with the usual values where there are any. Editors that know YAML schemas
# complete and check the keys.
#
# engines: {have: [PostgreSQL], avoid: [MongoDB]}
# budget: $5,000 # a month
# nodes: {readsPerSecond: 20k, writesPerSecond: 5k} # of one machine
#
# and of a kind of data:
#   slo: {read: 20ms, write: 100ms, availability: 99.99%} # latencies are 99th percentiles
#   storageGb: 500GB
#   consistency: linearizable
