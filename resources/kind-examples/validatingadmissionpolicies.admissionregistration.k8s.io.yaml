# Refuses a labelled Deployment that has more than three replicas.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: example-policy
spec:
  matchConstraints:
    resourceRules:
    - apiGroups: [apps]
      apiVersions: [v1]
      operations: [CREATE, UPDATE]
      resources: [deployments]
  validations:
  - expression: object.spec.replicas <= 3 # CEL. It is true for an object that passes.
    message: This Deployment may have at most 3 replicas.
---
# A policy has no effect without a binding.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: example-policy
spec:
  policyName: example-policy
  validationActions: [Deny]
  matchResources:
    objectSelector: # Without this, the policy checks every Deployment in the cluster.
      matchLabels:
        policy: example-policy
