kubectl rollout pause deployment/web
kubectl set image deployment/web '*=nginx:1.27'
kubectl get deployment web -o json |
  jq '.spec.strategy.rollingUpdate = {maxSurge: "50%", maxUnavailable: "25%"} | del(.metadata.resourceVersion)' |
  kubectl replace -f -
kubectl rollout resume deployment/web
