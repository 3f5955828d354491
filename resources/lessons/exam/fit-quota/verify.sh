. /opt/orrery/lesson.sh
ns='-n {{param.ns}}' dev='-n {{param.ns}}-dev'
is() { between "$1" "$1" "$2"; }
defaults='{"limits":{"cpu":"200m","memory":"128Mi"},"requests":{"cpu":"50m","memory":"64Mi"}}'
# admit RESOURCES: prints the resources that admission gives such a container.
admit() {
  kubectl run trial --image=nginx --dry-run=server $dev -o 'jsonpath={.spec.containers[0].resources}' \
    --overrides='{"spec": {"containers": [{"name": "trial", "image": "nginx", "resources": '"$1"'}]}}'
}
has_range() {
  [ "$(admit '{}')" = "$defaults" ] && admit '{"limits": {"memory": "512Mi"}}' &&
    not admit '{"limits": {"memory": "513Mi"}}'
}
hard() {
  kubectl get quota team $dev -o json | jq -r ".spec | select(.scopes == null and .scopeSelector == null).hard | $1"
}
has_quota() {
  is 1 "$(hard '.["requests.cpu"] // .cpu')" && is 2Gi "$(hard '.["limits.memory"]')" &&
    is {{param.count.value}} "$(hard '.["{{param.count.key}}"] // .["{{param.count.spelling}}"]')"
}
sandbox_has_defaults() {
  rolled_out deployment/sandbox 2 $dev &&
    equals '{}' deployment/sandbox '.spec.template.spec.containers[0].resources' $dev &&
    satisfies pods "all(.items[]; .spec.containers[0].resources == $defaults)" -l app=sandbox $dev
}
grades() { kubectl get pods -l app=grades $ns -o "jsonpath={.items[0].$1}"; }
running_with() { rolled_out deployment/grades 3 $ns && is "$1" "$(grades "spec.containers[0].resources.$2")"; }
guaranteed() { rolled_out deployment/grades 3 $ns && prints Guaranteed grades status.qosClass; }
kept() {
  unchanged quota/budget .spec $ns && unchanged limitrange/bounds .spec $ns && unchanged deployment/timetable .spec $ns
}
check 'Containers get the defaults, and no memory limit above 512Mi' has_range
check 'The quota team has the three limits' has_quota
check 'The pods of sandbox run with the defaults' sandbox_has_defaults
check 'grades has 3 replicas with a memory limit of {{param.memory.half}}' \
  running_with {{param.memory.half}} limits.memory
{{#hard}}
check 'Each reserves {{param.cpu.share}} of CPU' running_with {{param.cpu.share}} requests.cpu
check 'They have the QoS class Guaranteed' guaranteed
{{/hard}}
guard 'The existing policies and timetable are unchanged' kept
