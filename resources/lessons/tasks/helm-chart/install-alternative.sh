set -e
helm install english greeter-1.0.0.tgz
helm install french greeter-1.0.0.tgz --wait
printf '%s\n' 'message: Bonjour' 'replicas: 2' > french.yaml
helm upgrade french greeter-1.0.0.tgz -f french.yaml
