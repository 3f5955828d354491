kubectl delete pods -A -l run=leftover
