printf '%s\n' 'replicaCount: 3' 'service: {type: NodePort}' > /root/values.yaml
helm upgrade web nginx --repo https://charts.orrery.internal --version 1.1.0 -n site -f /root/values.yaml
