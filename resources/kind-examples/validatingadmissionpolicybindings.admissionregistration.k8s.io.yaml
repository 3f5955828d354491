# Applies a policy to labelled Deployments, and warns when one fails it.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: example-binding
spec:
  policyName: example-binding
  validationActions: [Warn] # Deny refuses the request.
  matchResources:
    objectSelector: # Without this, the policy checks every Deployment in the cluster.
      matchLabels:
        policy: example-binding
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: example-binding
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
