yq -i '.spec.template.spec.volumes[0].emptyDir.sizeLimit = "50Mi"' pack.yaml
kubectl delete job pack
kubectl apply -f pack.yaml
