# The system of benchmarks/services. Its threads and pools have the defaults of Spring Boot.
system: shop
regions: [{id: local, zones: [a]}]
engines: {have: [PostgreSQL]}
platform: machines
# The statements wait instead of computing, so the database never runs out of processors.
nodes: {types: [{name: host, processors: 64, memoryGb: 4}]}
dataClasses:
  - id: orders
    storageGb: 0.1
    durability: {nodeFailures: 0}
    ops:
      - {id: list, kind: read, durationMs: 40}
      - {id: add, kind: insert, durationMs: 20}
  - id: stock
    storageGb: 0.1
    durability: {nodeFailures: 0}
    ops:
      - {id: reserve, kind: rmw, durationMs: 20}
services:
  - id: checkout
    current: {instances: 2, timeoutMs: 5s, attempts: 3}
    endpoints:
      - id: history
        route: GET /history/{customer}
        rate: 20
        current: {timeoutMs: 1s, attempts: 3}
        calls: [orders.list]
      - id: buy
        route: POST /buy/{customer}
        rate: 20
        current: {timeoutMs: 3s, attempts: 3}
        calls: [warehouse.reserve, {to: bank.charge, holds: orders}, orders.add]
  - id: warehouse
    current: {instances: 2}
    endpoints:
      - {id: reserve, route: POST /reserve, calls: [stock.reserve]}
  - id: bank
    external: true
    endpoints:
      - {id: charge, route: POST /charge, latencyMs: {p50: 500, p99: 1200}, idempotent: key}
