cd /root/cert-manager
printf '%s\n' 'resources: [operator.yaml, crds.yaml]' > kustomization.yaml
kubectl apply --server-side -k .
