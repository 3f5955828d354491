kubectl taint node controlplane node-role.kubernetes.io/control-plane:NoSchedule-
kubectl taint node controlplane node-role.kubernetes.io/control-plane:PreferNoSchedule
kubectl apply -f agents.yaml
