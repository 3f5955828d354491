kubectl create namespace site
printf '%s\n' 'replicaCount: 2' 'service: {type: NodePort}' > /root/values.yaml
helm upgrade --install web nginx --repo https://charts.orrery.internal --version 1.0.0 -n site -f /root/values.yaml
