sed -i 's/\[CREATE\]/[CREATE, UPDATE]/; s|\[pods\]|[pods, pods/ephemeralcontainers]|' policy.yaml
sed -i 's/^  validations:/      + object.spec.?ephemeralContainers.orValue([])\n      .map(c, c.image)\n&/' policy.yaml
kubectl apply -f policy.yaml
