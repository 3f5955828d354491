. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
# template DEPLOYMENT FILTER: the filter is true of the spec of its pods.
template() { satisfies "deployment/$1" ".spec.template.spec | $2" $ns; }
# inside DEPLOYMENT CONTAINER COMMAND...
inside() { kubectl exec $ns "$(pods_of "$1" $ns | head -1)" -c "$2" -- "${@:3}"; }
# follows DIRECTORY CONFIGMAP FILTER: a whole volume is mounted there, with nothing over its files, and the filter is
# true of its source.
follows() {
  saying "A file in $1 is mounted on its own, and so never changes" \
    template signage 'all(.containers[0].volumeMounts[]?; .mountPath | test("^'$1'/(text|[a-z]+[.]txt)$") | not)' || return
  template signage '(.containers[0].volumeMounts[] |
    select((.mountPath | rtrimstr("/")) == "'$1'" and .subPath == null).name) as $name |
    any(.volumes[] | select(.name == $name) | .configMap, .projected.sources[]?.configMap; .name == "'$2'" and '"$3)"
}
has_timetables() {
  follows /srv/{{param.directory}} timetables '.items == null' &&
    inside signage signage grep 06:25 /srv/{{param.directory}}/valley.txt
}
has_banner() {
  follows /srv/banner banner true && prints . inside signage signage cat /srv/banner/text
}
has_setting() {
  satisfies configmap/display '.immutable and
    .data == {{{param.flag.key}}: "{{param.flag.value}}", {{param.flag.other}}: "{{param.flag.kept}}"}' $ns &&
    prints '^{{param.flag.value}}$' inside signage signage printenv {{param.flag.key}}
}
check 'timetables has the two text files' satisfies configmap/timetables \
  '.data | map_values(rtrimstr("\n")) == {"coast.txt": "06:10 06:40 07:10", "valley.txt": "06:25 07:25"}' $ns
check 'All its keys are mounted in /srv/{{param.directory}}' has_timetables
check '/srv/banner/text follows the ConfigMap' has_banner
check 'display is immutable, and the pod has its new value' has_setting
{{#hard}}
can_be_overridden() {
  rolled_out deployment/signage 1 $ns && not kubectl get configmap/display-local $ns &&
    template signage '.containers[0].envFrom | all(.[]; .prefix == null) and
      map(.configMapRef.name) == ["display", "display-local"]'
}
check 'display-local is optional, and overrides display' can_be_overridden
{{/hard}}
guard 'The command is unchanged' unchanged deployment/signage '.spec.template.spec.containers[0].command' $ns
