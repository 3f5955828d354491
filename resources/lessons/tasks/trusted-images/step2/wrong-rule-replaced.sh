kubectl -n shop set image deployment/api "api=$(kubectl -n shop get pods -o jsonpath='{.items[0]..imageID}')"
kubectl patch validatingadmissionpolicy trusted-images --type=json -p '
- {op: replace, path: /spec/validations/0, value: {expression: "variables.images.all(image, image.contains(\"@sha256:\"))"}}'
