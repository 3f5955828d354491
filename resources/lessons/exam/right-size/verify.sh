. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
holds() { [ "$(sed -E 's/^(pod|deployment(.apps)?)\///' /root/review/$1 | sort | xargs)" = "$2" ]; }
# requests DEPLOYMENT RESOURCE LOW HIGH
requests() {
  between $3 $4 "$(field deployment/$1 ".spec.template.spec.containers[0].resources.requests.$2" $ns)" &&
    rolled_out deployment/$1 1 $ns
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
check 'besteffort.txt lists the BestEffort pods' holds besteffort.txt 'notes scratch'
check 'The memory request that was too low covers the usage' requests {{param.short.name}} memory 90Mi 184Mi
check 'The idle Deployment requests 20m of CPU' requests {{param.idle.name}} cpu 20m 20m
{{#hard}}
check 'solver runs with twice its CPU limit, in the same pod' resized
{{/hard}}
guard 'The other Deployments are unchanged' others
