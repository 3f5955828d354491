kubectl apply -f - <<'EOF'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: internal-services}
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [services]}
  validations:
    - expression: "!(object.spec.type in ['NodePort', 'LoadBalancer'])"
      message: This namespace allows no NodePort or LoadBalancer Services.
    - expression: "!has(object.spec.externalIPs)"
      message: This namespace allows no externalIPs.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: internal-services}
spec:
  policyName: internal-services
  validationActions: [Deny]
  matchResources:
    namespaceSelector: {matchLabels: {exposure: internal}}
EOF
# The policy does not touch stored objects.
kubectl -n finance patch service ledger -p '{"spec": {"type": "ClusterIP"}}'
