kubectl label "$(kubectl get pods -l state=suspect -o name)" app-
