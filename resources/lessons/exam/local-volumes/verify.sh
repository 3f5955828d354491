. /opt/orrery/lesson.sh
ns={{param.ns}}
# mount PATH FILTER: the filter is true of the container's mount at that path, merged with its volume.
mount() {
  satisfies deployment/tiles '.spec.template.spec | .volumes as $volumes | any(.containers[0].volumeMounts[]
    | select((.mountPath | rtrimstr("/")) == "'"$1"'") | .name as $name | . + ($volumes[] | select(.name == $name));
    '"$2)" -n $ns
}
serves() {
  mount /usr/share/nginx/html '.persistentVolumeClaim.claimName == "tiles"
    and (.readOnly or .persistentVolumeClaim.readOnly)' && rolled_out deployment/tiles 1 -n $ns &&
    satisfies deployment/tiles '.spec.template.spec | (.nodeName // .nodeSelector // .affinity) == null' -n $ns &&
    prints '4096 tiles' responds tiles 80 -n $ns
}
check 'The class provisions nothing, and waits for a pod' equals 'kubernetes.io/no-provisioner WaitForFirstConsumer' \
  storageclass/local-disk '.provisioner} {.volumeBindingMode'
check 'The volume has the requested settings, on {{param.node}}' satisfies pv/tiles '.spec
  | .storageClassName == "local-disk" and .capacity.storage == "{{param.size}}Gi"
  and .accessModes == ["{{param.access.mode}}"] and .persistentVolumeReclaimPolicy == "Retain"
  and (.local.path | rtrimstr("/")) == "/mnt/disks/tiles"
  and ([.nodeAffinity | .. | strings | select(contains("node0"))] | unique) == ["{{param.node}}"]'
check 'The claim asks for 2Gi, and is bound to that volume' equals '2Gi tiles Bound' pvc/tiles \
  '.spec.resources.requests.storage} {.spec.volumeName} {.status.phase' -n $ns
check 'The Deployment serves the site read-only, placed by its volume' serves
{{#hard}}
check "/scratch is a limited emptyDir {{param.scratch.text}}" \
  mount /scratch '.emptyDir | .sizeLimit == "64Mi" and (.medium // "") == "{{param.scratch.medium}}"'
{{/hard}}
guard 'The volume spare is unchanged' unchanged pv/spare .spec
