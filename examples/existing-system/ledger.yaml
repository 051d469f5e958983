# Three instances look safe, but the operator's defaults decide what a failure loses.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: ledger
  namespace: shop
spec:
  instances: 3
  storage:
    size: 100Gi
