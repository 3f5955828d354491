kubectl apply -f - <<'EOF'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: registry}
spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods]}]
  validations:
    - expression: object.spec.containers.all(c, c.image.startsWith('registry.example/'))
    - expression: object.spec.?initContainers.orValue([]).all(c, c.image.startsWith('registry.example/'))
    - expression: object.spec.?ephemeralContainers.orValue([]).all(c, c.image.startsWith('registry.example/'))
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: registry}
spec: {policyName: registry, validationActions: [Deny]}
EOF
