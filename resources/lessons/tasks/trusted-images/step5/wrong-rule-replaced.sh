kubectl patch validatingadmissionpolicy trusted-images --type=json -p '
- {op: replace, path: /spec/validations/0, value: {expression: "variables.images.all(image, image.contains(\"@sha256:\"))"}}'
