system: shop
regions: [eu-central-1, us-east-1]
dataClasses:
  # reads and writes are requests/s, summed over all regions
  - {id: orders, reads: 200, writes: 50, never: [lost, duplicated, down]}
  - {id: stock, reads: 500, writes: 40, never: [lost, negative]}
  - {id: carts, reads: 800, writes: 300, never: [unavailable]}
  - {id: catalogue, reads: 5k, writes: 1, staleness: 10s, slo: {read: 30ms}}
budget: $5,000 # per month
engines: {have: [PostgreSQL]}
