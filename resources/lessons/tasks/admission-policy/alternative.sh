kubectl create -f - <<'EOF'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: internal}
spec:
  policyName: internal-services
  validationActions: [Deny, Audit]
  matchResources:
    namespaceSelector: {matchExpressions: [{key: exposure, operator: In, values: [internal]}]}
EOF
