. /opt/orrery/lesson.sh
ns={{param.ns}} volume=$(cat /opt/orrery/volume)
moved() { equals "$volume Bound" pvc/pages '.spec.volumeName} {.status.phase' -n $ns; }
has_access_mode() { satisfies pvc/pages '.spec.accessModes == ["{{param.access.mode}}"]' -n $ns && moved; }
serves() {
  moved && rolled_out deployment/wiki 1 -n $ns && prints '318 articles' responds wiki 80 -n $ns &&
    satisfies deployment/wiki '.spec.template.spec | .containers[0].image == "nginx:1.27"
      and any(.volumes[]; .persistentVolumeClaim.claimName == "pages")' -n $ns
}
has_policy() { moved && equals {{param.reclaim.policy}} "pv/$volume" .spec.persistentVolumeReclaimPolicy; }
check 'The claim pages is bound to the original volume, as {{param.access.mode}}' has_access_mode
check 'wiki serves the old page from that claim' serves
check 'The Deployment and the claim are gone from legacy' satisfies deployments,pvc '.items == []' -n legacy
check 'The moved volume has the reclaim policy {{param.reclaim.policy}}' has_policy
{{#hard}}
check 'The volumes of pilot are deleted' satisfies pv 'all(.items[].metadata.name; test("^archive-[13]$") | not)'
guard 'The released volume of audit still exists' field pv/archive-2 .metadata.name
{{/hard}}
