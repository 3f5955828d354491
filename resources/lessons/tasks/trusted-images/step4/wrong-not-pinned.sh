kubectl patch validatingadmissionpolicy trusted-images --type=json -p '
- {op: add, path: /spec/validations/-, value: {expression: "variables.images.all(image, image.contains(\"@sha256:\"))"}}'
