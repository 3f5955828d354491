apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: internal-services
spec:
  policyName: POLICY
  validationActions: [ACTION]
  matchResources:
    namespaceSelector:
      matchLabels:
        KEY: VALUE
