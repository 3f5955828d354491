sed -i -e 's,extensions/v1beta1,apps/v1,' -e 's,batch/v1beta1,batch/v1,' \
  -e 's/^  template:/  selector: {matchLabels: {app: agent}}\n&/' agents.yaml
kubectl apply -f agents.yaml
kubectl patch daemonset agent -p 'spec: {template: {spec: {tolerations: [{operator: Exists}]}}}'
