# The drain ends with an error, because the budget of ledger refuses every attempt.
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data --timeout=60s || true
