# app=shop alone would count the pod of ledger too.
kubectl create poddisruptionbudget web --selector=app=shop,component=web --max-unavailable=1
