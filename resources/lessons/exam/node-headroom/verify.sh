. /opt/orrery/lesson.sh
ns={{param.ns}}
config=$(kubectl get --raw /api/v1/nodes/node01/proxy/configz --request-timeout=3s 2>/dev/null)
setting() { jq -r ".kubeletconfig$1" <<< "$config"; }
relieved() {
  equals False node/node01 '.status.conditions[?(@.type=="DiskPressure")].status' &&
    timeout 10 ssh node01 test ! -s {{param.file}}
}
reserves() { between 500m 500m "$(setting .systemReserved.cpu)" && between 512Mi 512Mi "$(setting .systemReserved.memory)"; }
{{#hard}}
has_thresholds() {
  between {{param.threshold}} {{param.threshold}} "$(setting '.evictionHard."memory.available"')" &&
    [ "$(setting '.evictionHard | ."nodefs.available" + ."imagefs.available"')" = 10%15% ]
}
{{/hard}}
check 'The file that filled the disk is gone, and so is the pressure' relieved
check 'The kubelet reserves 500m and 512Mi for the system' reserves
check 'The maintenance taint is gone' satisfies node/node01 'all(.spec.taints[]?; .key != "maintenance")'
check 'caster has 3 ready replicas' rolled_out deployment/caster 3 -n $ns
{{#hard}}
check 'The memory threshold is {{param.threshold}}, and those for disk space are the defaults' has_thresholds
check 'No failed pods are left' satisfies pods 'all(.items[]; .status.phase != "Failed")' -n $ns
{{/hard}}
guard 'The data in /srv is kept' timeout 10 ssh node01 test -s /srv/moulds/library.db
guard "The team's taint is kept" satisfies node/node01 'any(.spec.taints[]?; .key == "team")'
guard 'The pod template of caster is unchanged' unchanged deployment/caster .spec.template.spec -n $ns
