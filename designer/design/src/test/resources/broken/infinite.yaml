apiVersion: synod/v1
system: {name: t, seed: 1}
regions:
  - {id: a, zones: [x, y, z]}
  - {id: b, zones: [x, y, z]}
network:
  rtt:
    inline:
      - {from: a, to: b, avgMs: .inf}
      - {from: b, to: a, avgMs: 10}
  interZoneRttMs: {avg: 1}
  intraZoneRttMs: {avg: 0.2}
nodes: {fsyncMs: {p50: 1, p99: 8}}
dataClasses:
  - id: orders
    ops:
      - {id: place, kind: insert, rate: {a: 10, b: 5}}
    conflict: {semantics: reject}
