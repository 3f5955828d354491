. /opt/orrery/lesson.sh
address=$(field pod/archive .status.podIP 2>/dev/null)
only_on_node01() {
  local selectors selector
  selectors=$(kubectl get pv archive -o json | jq -er '.spec.nodeAffinity.required.nodeSelectorTerms[]
    | [(.matchExpressions[]? | {In: "\(.key) in (\(.values // [] | join(",")))",
        NotIn: "\(.key) notin (\(.values // [] | join(",")))", Exists: .key, DoesNotExist: "!\(.key)"}[.operator]),
      (.matchFields[]? | "kubernetes.io/hostname \(.operator | ascii_downcase) (\(.values[0]))")]
    | join(",")') || return
  while read -r selector; do
    equals node01 nodes '.items[*].metadata.name' -l "$selector" || return
  done <<< "$selectors"
}
check 'The volume is /srv/archive' satisfies pv/archive '.spec | (.local // .hostPath).path | test("^/srv/archive/?$")'
check 'It is 1Gi and ReadWriteOnce' \
  equals '1Gi ReadWriteOnce' pv/archive '.spec.capacity.storage} {.spec.accessModes[*]'
check 'It is usable only on node01' only_on_node01
check 'It outlives its claim' equals Retain pv/archive .spec.persistentVolumeReclaimPolicy
check 'The claim is bound to it' equals 'Bound archive' pvc/archive '.status.phase} {.spec.volumeName'
check 'The pod mounts the claim at /usr/share/nginx/html' satisfies pod/archive '.spec
  | (.volumes[] | select(.persistentVolumeClaim.claimName == "archive").name) as $volume
  | any(.containers[].volumeMounts[]?; .name == $volume and (.mountPath | test("^/usr/share/nginx/html/?$")))'
check 'The pod serves the page' prints 'Annual reports' curl -fs -m 1 "http://$address"
