goal: List only the resource types that do not belong to a namespace.
command: kubectl api-resources
level: 2
topics: [cka/crds, ckad/crds]
view: api-server
output:
  has:
    the types without a namespace: lines 'nodes|Node' 'persistentvolumes|PersistentVolume' 'clusterroles|ClusterRole' 'storageclasses|StorageClass'
  lacks:
    namespaced types: lines 'configmaps|ConfigMap' 'deployments|Deployment'
answer: kubectl api-resources --namespaced=false
note: |-
  `-n` has no effect on these types, and only a ClusterRoleBinding grants access to them.
alternative: kubectl api-resources | awk '$(NF-1) == "false" { print $NF }'
nearMiss: kubectl api-resources --namespaced
