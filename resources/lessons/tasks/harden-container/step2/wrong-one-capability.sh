printf '          %s\n' 'allowPrivilegeEscalation: false' 'capabilities: {drop: [NET_RAW]}' >> status.yaml
kubectl apply -f status.yaml
