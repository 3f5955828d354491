k='kubectl -n {{param.ns}}'
echo '{apiVersion: v1, kind: ServiceAccount, metadata: {name: receipts}, automountServiceAccountToken: false}' |
  yq -o json | $k create -f -
# Everything on the container, with a primary group in place of fsGroup.
$k patch deployment receipts --type=json -p '
- {op: add, path: /spec/template/spec/serviceAccountName, value: receipts}
- op: replace
  path: /spec/template/spec/volumes
  value: [{name: spool, emptyDir: {}}, {name: run, emptyDir: {medium: Memory}}]
- {op: add, path: /spec/template/spec/containers/0/volumeMounts/-, value: {name: run, mountPath: /tmp}}
- op: replace
  path: /spec/template/spec/containers/0/securityContext
  value:
    runAsNonRoot: true
    runAsUser: {{param.user}}
    runAsGroup: {{param.group}}
    seccompProfile: {type: RuntimeDefault}
    allowPrivilegeEscalation: false
    readOnlyRootFilesystem: true
    capabilities: {{param.extra.yaml}}'
$k rollout status deployment/receipts
kubectl label namespace {{param.ns}} pod-security.kubernetes.io/{enforce,warn,audit}=restricted \
  pod-security.kubernetes.io/enforce-version=latest
