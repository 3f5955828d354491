printf '          %s\n' 'allowPrivilegeEscalation: true' 'capabilities: {drop: [ALL]}' >> status.yaml
kubectl apply -f status.yaml
