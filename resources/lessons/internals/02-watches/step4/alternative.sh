kubectl get configmap settings -o yaml | sed 's/theme: light/theme: dark/' | kubectl replace -f -
