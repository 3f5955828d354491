. /opt/orrery/lesson.sh
again='Run kubectl delete pv archive, and apply the corrected file'

only_on_node01() {
  local selectors selector nodes
  selectors=$(kubectl get pv archive -o json | jq -er '.spec.nodeAffinity.required.nodeSelectorTerms[]
    | [(.matchExpressions[]? | {In: "\(.key) in (\(.values // [] | join(",")))",
        NotIn: "\(.key) notin (\(.values // [] | join(",")))", Exists: .key, DoesNotExist: "!\(.key)"}[.operator]),
      (.matchFields[]? | "kubernetes.io/hostname \(.operator | ascii_downcase) (\(.values[0]))")]
    | join(",")') || conforms pv/archive '"has no nodeAffinity, so a pod on another node would get an empty directory"' || return
  while read -r selector; do
    nodes=$(field nodes '.items[*].metadata.name' -l "$selector")
    [ "$nodes" = node01 ] || found "The node affinity, $selector, admits ${nodes:-no node}. $again" || return
    grep -Eq '(^|,)[^!, ]+( in |,|$)' <<< "$(sed -E 's/[^, ]+ notin \([^)]*\)//g' <<< "$selector")" ||
      found "The node affinity only excludes nodes, so it would admit a new one. $again" || return
  done <<< "$selectors"
}
has_path() {
  conforms pv/archive '.spec | (.local // .hostPath).path | must(test("^/srv/archive/?$"); "has the path \(shown). '"$again"'")'
}
has_settings() {
  conforms pv/archive '.spec | must(.capacity.storage | same("1Gi"); "has the capacity \(.capacity.storage), not 1Gi"),
    must(.accessModes == ["ReadWriteOnce"]; "has the access modes \(.accessModes | shown). List only ReadWriteOnce"),
    must(.persistentVolumeReclaimPolicy == "Retain"; "has the reclaim policy \(.persistentVolumeReclaimPolicy). Retain keeps the data")'
}
volume_is_right() { has_path && has_settings && only_on_node01; }

bound() {
  local volume again='Run kubectl delete pvc archive, and apply the corrected file'
  equals 'Bound archive' pvc/archive '.status.phase} {.spec.volumeName' && return
  volume=$(kubectl get pv archive -o json --request-timeout=3s) || volume='{}'
  conforms pvc/archive "$volume"' as $volume | .spec
    | must(.storageClassName // "" | . == ($volume.spec.storageClassName // "");
        "has the class \(.storageClassName | shown), but the volume has \($volume.spec.storageClassName | shown). '"$again"'"),
      must(.accessModes == ["ReadWriteOnce"]; "asks for \(.accessModes | shown), but the volume offers ReadWriteOnce. '"$again"'"),
      must((.resources.requests.storage | milli) <= ("1Gi" | milli); "asks for \(.resources.requests.storage), but the volume has 1Gi. '"$again"'"),
      must($volume.status.phase != "Released"; "cannot get the volume, which an earlier claim has left Released. Delete the volume, and apply volume.yaml again"),
      "is not bound to the volume archive yet"'
}
