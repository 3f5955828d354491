# Pin the workload first, or its next pod is rejected.
image=$(kubectl -n shop get pods -l app=api -o jsonpath='{.items[0].status.containerStatuses[0].imageID}')
kubectl -n shop set image deployment/api "api=$image"
kubectl -n shop rollout status deployment/api
kubectl patch validatingadmissionpolicy trusted-images --type=json -p '
- op: add
  path: /spec/validations/-
  value:
    expression: variables.images.all(image, image.contains("@sha256:"))
    message: Images must have a digest.'
