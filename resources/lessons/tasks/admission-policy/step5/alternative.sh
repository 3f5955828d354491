kubectl -n finance delete service ledger
kubectl -n finance expose pod ledger --port=80 --target-port=5678
kubectl apply -f - <<'EOF'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: closed}
spec:
  matchConstraints:
    namespaceSelector: {matchExpressions: [{key: exposure, operator: In, values: [internal]}]}
    resourceRules: [{apiGroups: [""], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: [services]}]
  variables: [{name: addresses, expression: "object.spec.?externalIPs.orValue([])"}]
  validations: [{expression: "object.spec.type == 'ClusterIP' && size(variables.addresses) == 0", reason: Forbidden}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: closed}
spec: {policyName: closed, validationActions: [Deny, Audit]}
EOF
