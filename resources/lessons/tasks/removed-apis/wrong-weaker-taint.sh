sed -i -e 's,extensions/v1beta1,apps/v1,' -e 's,batch/v1beta1,batch/v1,' \
  -e 's/^  template:/  selector: {matchLabels: {app: agent}}\n&/' agents.yaml
kubectl taint node controlplane node-role.kubernetes.io/control-plane:NoSchedule-
kubectl taint node controlplane node-role.kubernetes.io/control-plane:PreferNoSchedule
kubectl apply -f agents.yaml
