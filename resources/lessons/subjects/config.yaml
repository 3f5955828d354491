tasks/configure-app/task.md:
  configmap-from-files: Create a ConfigMap from files
  env-from-sources: Import and override variables with envFrom
  volume-keys-and-modes: Mount keys as files, with names and modes
  projected-volume: Combine sources in a projected volume
  downward-api-fields: Give a container its pod's own fields
questions/configmap-change/text.md:
  config-change-propagation: Get changed settings into running pods
  immutable-configmap: Create and replace an immutable ConfigMap
  subpath-single-file: Mount one file without hiding the others
repairs/secret-key/task.md:
  env-from-one-key: Take a variable from one key
  secret-read-and-change: Decode and change a key of a Secret
  secret-types: Create TLS and basic-auth Secrets
  secret-references: Find out whether a Secret is in use
repairs/read-only-root/task.md:
  emptydir-medium-and-size: Limit an emptyDir, on disk or in memory
tasks/static-volume/task.md:
  local-storage-class: Define a StorageClass for local disks
  local-persistent-volume: Define a local PersistentVolume
tasks/static-volume/claim.md:
  claim-volume-name: Bind a claim to a particular volume
tasks/static-volume/pod.md:
  subpath-of-claim: Mount one directory of a claim, read-only
  subpath-per-pod: Give each pod its own directory of a volume
repairs/storage-class/task.md:
  claim-and-access-modes: Create a claim and mount it
  claim-matching: Find why a claim does not bind to a volume
  copy-data-to-claim: Carry a pod's files over to a claim
  generic-ephemeral-volume: Give each pod a temporary claim
repairs/released-volume/task.md:
  volume-reclaim-policy: Keep or delete a volume with its claim
  volume-claim-ref: Reserve or free a volume with claimRef
  volume-to-other-namespace: Move a volume to another namespace
  delete-claims-and-volumes: Clean up claims and released volumes
tasks/dynamic-volume/step1/task.md:
  storage-class-settings: Define or replace a StorageClass
  default-storage-class: Change the default StorageClass
  statefulset-claim-templates: Give each StatefulSet pod its own claim
  statefulset-claim-retention: Choose when a StatefulSet's claims go
tasks/dynamic-volume/step2/task.md:
  claim-expansion: Expand the volume of a claim
  claim-template-change: Change a StatefulSet's claim template
tasks/volume-snapshot/step1/task.md:
  volume-snapshot: Take a VolumeSnapshot of a claim
tasks/namespace-quota/task.md:
  resource-quota-keys: Cap resources, objects and storage by quota
tasks/namespace-quota/defaults/task.md:
  limit-range-defaults: Set defaults and maximums with a LimitRange
repairs/quota/task.md:
  fit-into-quota: Fit a workload into a quota and a LimitRange
repairs/memory-limit/task.md:
  oom-killed-container: Diagnose and fix an OOMKilled container
repairs/cpu-requests/task.md:
  requests-and-usage: Match requests to real usage
tasks/qos-classes/step1/task.md:
  qos-classes: Read and change a pod's QoS class
tasks/qos-classes/step2/task.md:
  ephemeral-storage-eviction: Fix an eviction for disk use
tasks/resize-pod/step1/task.md:
  resize-in-place: Resize a running pod
tasks/resize-pod/step2/task.md:
  resize-policy: Choose which resizes restart a container
tasks/resize-pod/stale/task.md:
  downward-api-resources: Put a container's limit in a variable
