. /opt/orrery/lesson.sh
show_expected
ns={{param.ns}}
# mount PATH CONDITIONS: the container's mount at that path, merged with its volume, meets them.
mount() {
  conforms deployment/tiles "pod | mounted(\"$1\")"' | must(.; "mounts nothing at '$1'; expected a volume there"),
    within("the volume at '$1'"; '"$2)" -n $ns
}
serves() {
  mount /usr/share/nginx/html 'want(.persistentVolumeClaim.claimName; "tiles"),
    want("readOnly"; .readOnly // .persistentVolumeClaim.readOnly; true)' && rolled_out deployment/tiles 1 -n $ns &&
    conforms deployment/tiles 'pod | want(.nodeName; null), want(.nodeSelector; null), want(.affinity; null)' -n $ns &&
    prints '4096 tiles' responds tiles 80 -n $ns
}
check 'The class provisions nothing, and waits for a pod' equals 'kubernetes.io/no-provisioner WaitForFirstConsumer' \
  storageclass/local-disk '.provisioner} {.volumeBindingMode'
check 'The volume has the requested settings, on {{param.node}}' conforms pv/tiles '.spec
  | want(.storageClassName; "local-disk"), want(.capacity.storage; "{{param.size}}Gi"),
    want(.accessModes; ["{{param.access.mode}}"]), want(.persistentVolumeReclaimPolicy; "Retain"),
    want("local.path"; .local.path | rtrimstr("/"); "/mnt/disks/tiles"),
    want("node affinity to"; [.nodeAffinity | .. | strings | select(contains("node0"))] | unique; ["{{param.node}}"])'
check 'The claim asks for 2Gi, and is bound to that volume' equals '2Gi tiles Bound' pvc/tiles \
  '.spec.resources.requests.storage} {.spec.volumeName} {.status.phase' -n $ns
check 'The Deployment serves the site read-only, placed by its volume' serves
{{#hard}}
check "/scratch is a limited emptyDir {{param.scratch.text}}" mount /scratch \
  'want(.emptyDir.sizeLimit; "64Mi"), want("medium"; .emptyDir.medium // ""; "{{param.scratch.medium}}")'
{{/hard}}
guard 'The volume spare is unchanged' unchanged pv/spare .spec
