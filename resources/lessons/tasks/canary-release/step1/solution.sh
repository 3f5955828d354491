# Without the label "track", the selector matches both versions.
kubectl set selector service shop app=shop
