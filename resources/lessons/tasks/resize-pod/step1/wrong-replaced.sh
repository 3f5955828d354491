kubectl get pod render -o yaml | sed 's/cpu: 100m/cpu: 200m/' | kubectl replace --force -f -
