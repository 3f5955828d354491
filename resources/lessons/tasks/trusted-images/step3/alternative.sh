kubectl apply -f - <<'EOF'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: registry}
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods, pods/ephemeralcontainers]}
  matchConditions: [{name: shop, expression: "request.namespace == 'shop'"}]
  validations:
    - expression: object.spec.containers.all(c, c.image.split('/')[0] == 'registry.example')
    - expression: "!has(object.spec.initContainers) || object.spec.initContainers.all(c, c.image.matches('^registry[.]example/'))"
    - expression: "!has(object.spec.ephemeralContainers) || object.spec.ephemeralContainers.all(c, c.image.matches('^registry[.]example/'))"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: registry}
spec: {policyName: registry, validationActions: [Deny]}
EOF
