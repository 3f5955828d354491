. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
holds() {
  local names
  names=$(sed -E 's/^(pod|deployment(.apps)?)\///; s/ +$//; /^$/d' /root/review/$1) || return
  names=$(tr -d '"' <<< "$names" | sort | paste -sd,)
  [ "$names" = "$2" ] || found "The lines of $1 are: ${names:-none}"
}
# requests DEPLOYMENT RESOURCE LOW HIGH OTHER_REQUEST
requests() {
  between $3 $4 "$(field deployment/$1 ".spec.template.spec.containers[0].resources.requests.$2" $ns)" &&
    rolled_out deployment/$1 1 $ns &&
    saying "Other resources of $1 have changed too" satisfies deployment/$1 \
      ".spec.template.spec.containers[0].resources | del(.requests.$2) == {requests: {$5}}" $ns
}
{{#hard}}
resized() {
  unchanged pod/solver .metadata.uid $ns && equals 160m pod/solver '.status.containerStatuses[0].resources.limits.cpu' $ns
}
{{/hard}}
others() {
  local name
  for name in tiles {{param.short.other}} {{param.idle.other}}; do unchanged deployment/$name .spec $ns || return; done
}
check 'largest.txt names the Deployment that uses the most memory' holds largest.txt tiles
check 'besteffort.txt lists the BestEffort pods' holds besteffort.txt notes,scratch
check 'The memory request that was too low covers the usage' requests {{param.short.name}} memory 90Mi 184Mi 'cpu: "10m"'
check 'The idle Deployment requests 20m of CPU' requests {{param.idle.name}} cpu 20m 20m 'memory: "64Mi"'
{{#hard}}
check 'solver runs with twice its CPU limit, in the same pod' resized
{{/hard}}
guard 'The other Deployments are unchanged' others
