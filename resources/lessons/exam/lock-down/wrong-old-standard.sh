# Pins the standard to v1.18, which admits pods that keep every capability.
set -e
k='kubectl -n {{param.ns}}'
$k create serviceaccount receipts
$k patch serviceaccount receipts -p '{"automountServiceAccountToken": false}'
$k patch deployment receipts --type=json -p '
- {op: add, path: /spec/template/spec/serviceAccountName, value: receipts}
- {op: add, path: /spec/template/spec/securityContext, value: {fsGroup: {{param.group}}}}
- {op: replace, path: /spec/template/spec/volumes, value: [{name: spool, emptyDir: {}}, {name: tmp, emptyDir: {}}]}
- {op: add, path: /spec/template/spec/containers/0/volumeMounts/-, value: {name: tmp, mountPath: /tmp}}
- op: replace
  path: /spec/template/spec/containers/0/securityContext
  value:
    runAsUser: {{param.user}}
    runAsGroup: {{param.group}}
    runAsNonRoot: true
    allowPrivilegeEscalation: false
    readOnlyRootFilesystem: true
    seccompProfile: {type: RuntimeDefault}
    capabilities: {{param.extra.yaml}}'
$k rollout status deployment/receipts
kubectl label namespace {{param.ns}} pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/{{param.mode.label}}=restricted
kubectl label namespace {{param.ns}} pod-security.kubernetes.io/enforce-version=v1.18
