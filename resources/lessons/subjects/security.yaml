tasks/user-access/step4/task.md:
  rbac-cluster-roles: Grant a ClusterRole in one namespace
  rbac-subresources: Grant logs, eviction and scaling
  rbac-aggregation: Aggregated ClusterRoles
  rbac-non-resource-urls: Grant a non-resource URL
repairs/role-rules/task.md:
  rbac-missing-rule: Turn a Forbidden error into a rule
  rbac-resource-names: Grant and test access to one object
tasks/rbac-escalation/step1/task.md:
  rbac-revoke: Find and remove a subject's rights
tasks/service-account/task.md:
  pod-service-account: Run a workload as a ServiceAccount
tasks/service-account/step3/task.md:
  rbac-service-accounts: Grant rights to a ServiceAccount
tasks/token-mounts/step1/task.md:
  token-automount: Turn a pod's API token off or on
tasks/token-mounts/step3/task.md:
  token-projection: Project a token for another audience
tasks/revoke-token/task.md:
  token-revocation: Revoke a long-lived token
tasks/revoke-token/step3/task.md:
  token-request: Issue a token that expires
tasks/harden-container/step2/task.md:
  container-capabilities: Drop and add Linux capabilities
  no-privilege-escalation: Prevent privilege escalation
tasks/harden-container/step3/task.md:
  read-only-root-filesystem: Make the root file system read-only
tasks/harden-container/step4/task.md:
  run-as-user: Choose a container's user, and refuse root
  pod-groups: fsGroup and supplemental groups
tasks/restricted-pod/step2/task.md:
  seccomp-profile: Set a seccomp profile
tasks/restricted-pod/step4/task.md:
  pod-security-restricted: Meet the Restricted standard
tasks/pod-security-rollout/step1/task.md:
  pod-security-labels: Pod Security modes, levels and versions
tasks/pod-security-rollout/step2/task.md:
  pod-security-violations: Find the pods that break a standard
tasks/pod-security-rollout/step3/task.md:
  pod-security-baseline: Meet the Baseline standard
tasks/admission-policy/task.md:
  admission-policy-bindings: Warn or deny with a policy binding
  admission-refused-pods: Find why admission refuses a workload's pods
tasks/admission-policy/step2/task.md:
  admission-policy-rules: Read what an admission policy demands
tasks/admission-webhook/step2/task.md:
  webhook-exemptions: Exempt namespaces from a webhook
tasks/admission-webhook/step3/task.md:
  webhook-client-config: Repair the call to an admission webhook
questions/stuck-terminating/text.md:
  namespace-terminating: A namespace that stays Terminating
tasks/operator/issuer.md:
  custom-resource-discovery: Find a custom kind and its CRD
tasks/operator/certificate.md:
  custom-object-fields: Write a custom object from its schema
tasks/crd-versions/step1/task.md:
  crd-schema: Validate and default a CRD's fields
  custom-object-patch: Find and patch custom objects
tasks/crd-versions/step2/task.md:
  crd-storage-version: Add a version to a CRD
tasks/crd-versions/deprecate/task.md:
  crd-deprecated-versions: Find and leave a deprecated CRD version
tasks/crd-versions/columns/task.md:
  crd-printer-columns: Printer columns and short names of a CRD
tasks/removed-apis/task.md:
  removed-api-versions: Move a manifest to a served API version
  migrate-beta-ingress: Migrate a beta Ingress
  migrate-beta-autoscaler: Migrate a beta HorizontalPodAutoscaler
  deprecated-fields: Replace deprecated labels and settings
  migrate-endpoints: Replace Endpoints with an EndpointSlice
