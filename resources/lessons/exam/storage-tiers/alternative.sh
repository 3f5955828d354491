# Relies on the default class, and sets the retention afterwards.
k() { kubectl -n {{param.ns}} "$@"; }
k annotate storageclass standard storageclass.kubernetes.io/is-default-class-
k create -f - <<'EOF'
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: {{param.class}}}, provisioner: disk.csi.orrery,
  allowVolumeExpansion: true, volumeBindingMode: WaitForFirstConsumer, reclaimPolicy: {{param.reclaim.policy}}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: tier},
  spec: {hard: {{{param.class}}.storageclass.storage.k8s.io/requests.storage: {{param.quota}}Gi}}}
EOF
k annotate storageclass {{param.class}} storageclass.kubernetes.io/is-default-class=true
k create deployment journal --image=nginx --replicas=2 --dry-run=client -o json | jq '.kind = "StatefulSet"
  | del(.spec.strategy, .status) | .spec.podManagementPolicy = "Parallel"
  | .spec.template.spec.containers[0].volumeMounts = [{name: "data", mountPath: "/data/"}]
  | .spec.volumeClaimTemplates = [{metadata: {name: "data"},
    spec: {accessModes: ["ReadWriteOncePod"], resources: {requests: {storage: "2048Mi"}}}}]' | k create -f -
k patch statefulset journal -p 'spec: {persistentVolumeClaimRetentionPolicy:
  {whenScaled: {{param.claims.scaled}}, whenDeleted: {{param.claims.deleted}}}}'
k rollout status statefulset/journal
k get pvc data-journal-0 -o json | jq '.spec.resources.requests.storage = "3Gi"' | k replace -f -
