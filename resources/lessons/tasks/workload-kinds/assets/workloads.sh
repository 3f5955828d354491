. /opt/orrery/lesson.sh

# created KIND NAME: the workload exists, and is of that kind.
created() {
  field "${1,,}/$2" .kind && return
  if field "deployment/$2" .kind; then found "$2 is a Deployment, and not a $1. Remove it with \`kubectl delete deployment $2\`"
  else found "There is no $1 \`$2\` yet. Save the file, and run \`kubectl apply -f $2.yaml\`"; fi
}

agent() { created DaemonSet agent && conforms daemonset/agent "$1"; }

agent_sleeps() {
  agent 'must(any(pod.containers[]; (.image | test("busybox")) and (.command + .args // [] | join(" ") | test("sleep +inf")));
    main | "runs \(.command + .args // [] | join(" ") | tojson) in the image \(.image)")'
}

agent_follows_nodes() {
  agent 'must(pod | [(.nodeSelector // {} | keys[]),
      (.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution | .. | objects | select(.operator != "Exists").key | values)]
      - ["kubernetes.io/os"] == []; "chooses nodes by their names or labels. Remove its nodeSelector or affinity")'
}

# agent_runs_on NODE...: each has exactly one ready pod of the DaemonSet.
agent_runs_on() {
  local node nodes count
  created DaemonSet agent || return
  nodes=$(kubectl get pods -o json | jq -r '.items[] | select(.metadata.ownerReferences[0] | .kind == "DaemonSet" and .name == "agent")
    | select(.status.containerStatuses[0].ready).spec.nodeName')
  for node in "$@"; do
    count=$(grep -cx "$node" <<< "$nodes")
    [ "$count" = 1 ] || found "Node \`$node\` has $count ready pods of DaemonSet \`agent\`" || return
  done
}

store() { created StatefulSet store && conforms statefulset/store "$1"; }
store_ready() { created StatefulSet store && rolled_out statefulset/store 2; }
store_runs_redis() { store 'must(any(pod.containers[]; .image | test("(^|/)redis:7($|@)")); "has the image \(main.image)")'; }

store_has_claims() {
  local class
  class=$(field storageclasses '.items[?(@.metadata.annotations.storageclass\.kubernetes\.io/is-default-class=="true")].metadata.name')
  store '[pod.containers[].volumeMounts[]? | select(.mountPath | test("^/data/?$")).name] as $mounts
    | one(.spec.volumeClaimTemplates[] | select(.metadata.name | IN($mounts[])).spec) as $claim
    | (must($mounts != []; "mounts no volume at /data"),
      must($claim; "mounts \($mounts[0]) at /data, but has no entry of that name in volumeClaimTemplates"),
      must($claim.resources.requests.storage | same("100Mi"); "claims \($claim.resources.requests.storage) for each pod, and not 100Mi"),
      must($claim.storageClassName | IN(null, "'"$class"'"); "has storageClassName \($claim.storageClassName | tojson). Leave that field out"))
    + ". Correct the file, and run `kubectl replace --force -f store.yaml`"'
}

# A check may not replace a pod, so this reads what its containers run at the start.
store_keeps_data() {
  store '[.spec.volumeClaimTemplates[]?.metadata.name] as $claims | pod | (.initContainers + .containers)[]
    | (.command + .args // [] | join(" ")) as $command | must(all(.volumeMounts[]? | select(.name | IN($claims[]));
      (.mountPath | rtrimstr("/")) as $path | $command | test("\\brm (-\\S+ )*\($path)(/\\*?)?($|[ ;&])") | not);
      "has the container `\(.name)`, which empties the volume each time that it starts")'
}

# in_redis POD ARGS...: runs redis-cli in that pod of the StatefulSet.
in_redis() {
  local container
  container=$(kubectl get statefulset store -o json --request-timeout=3s |
    jq -r 'first(.spec.template.spec.containers[] | select(.image | test("(^|/)redis:")).name)')
  timeout 5 kubectl exec "$1" ${container:+-c "$container"} -- redis-cli "${@:2}"
}
