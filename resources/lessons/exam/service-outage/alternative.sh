# A new Service, a second policy with a named port, and kubeadm's own kube-proxy.
kubectl -n {{param.ns}} delete service quotes
kubectl -n {{param.ns}} expose deployment quotes --port=80 --target-port=8080
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: portal}
spec:
  podSelector: {matchLabels: {app: quotes}}
  ingress:
  - ports: [{port: http}]
    from:
    - podSelector: {matchExpressions: [{key: role, operator: In, values: [client]}]}
      namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: portal}}
EOF
kubectl -n kube-system delete daemonset,configmap kube-proxy
kubeadm init phase addon kube-proxy --pod-network-cidr=10.244.0.0/16
