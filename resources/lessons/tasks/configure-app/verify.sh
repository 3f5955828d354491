. /opt/orrery/lesson.sh
pod() { satisfies deployment/web ".spec.template.spec | $1"; }
# The Secret's keys that hold the token, as JSON.
keys=$(kubectl get secret api -o json 2>/dev/null |
  jq -c '[.data // {} | to_entries[] | select(.value | @base64d == "practice-only").key]')
check 'ConfigMap site holds the page' prints 'Spring catalogue' field configmap/site .data
check 'web mounts it where nginx reads pages' saying \
  'Its volumes are: \([.spec.template.spec.volumes[]?.name] | words). Its container mounts: \([.spec.template.spec.containers[0].volumeMounts[]?.mountPath] | words)' pod '
  [.volumes[]? | select(any(.configMap, .projected.sources[]?.configMap; .name == "site")).name] as $volumes
  | any(.containers[0].volumeMounts[]?;
    (.name | IN($volumes[])) and (.mountPath | test("^/usr/share/nginx(/html(/index.html)?)?/?$")))'
check 'The Service serves the page' prints 'Spring catalogue' responds web 80
from_secret() {
  field secret/api .metadata.name || return
  [ "${keys:-[]}" != '[]' ] || found 'No key of Secret api holds exactly practice-only. A newline at its end counts too.' || return
  saying 'The container of web does not take API_TOKEN from that Secret' pod "$1"
}
check 'API_TOKEN comes from Secret api' from_secret "${keys:-[]}"' as $keys | .containers[0]
  | def variable($name): .env // [] | map(select(.name == $name)) | last;
  # A value of $(OTHER) takes that variable.
  ((variable("API_TOKEN").value // "" | capture("^[$][(](?<name>.+)[)]$").name) // "API_TOKEN") as $name
  | variable($name) as $variable
  | if $variable then $variable.valueFrom.secretKeyRef | .name == "api" and (.key | IN($keys[]))
    else any(.envFrom[]?; .secretRef.name == "api" and (.prefix + $keys[] == $name)) end'
check 'It is right in the container' \
  saying 'The running container has no API_TOKEN with that value' \
  prints '^API_TOKEN=practice-only$' kubectl exec deployment/web -- env
check 'The value is not in the pod template' not prints practice-only field deployment/web .spec.template
