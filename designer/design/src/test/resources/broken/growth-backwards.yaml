system: shop
regions: [us-east-1]
growth: {times: 5, from: 2027-01-01, until: 2026-02-30}
dataClasses:
  - {id: orders, reads: 10, writes: 5}
