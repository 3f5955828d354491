printf '          %s\n' 'allowPrivilegeEscalation: false' 'capabilities: {drop: [all]}' 'seccompProfile: {type: RuntimeDefault}' >> worker.yaml
kubectl apply -f worker.yaml
