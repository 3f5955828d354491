# pod_manifest NAME CPU [SPEC FIELD]
pod_manifest() {
  cat <<END
---
apiVersion: v1
kind: Pod
metadata:
  name: $1
  labels: {lesson: waiting}
spec:
  containers:
    - name: web
      image: nginx
      resources:
        requests: {cpu: $2}
  ${3-}
END
}

start_idle() {
  kubectl run idle --image=busybox --overrides='{"spec":{"nodeName":"node01"}}' --dry-run=client -o yaml -- sleep infinity |
    kubectl set resources --local -f - --requests=cpu=2 -o yaml | kubectl create -f -
  eventually ready pod/idle
}

# Leaves only the pods of waiting.yaml in the held scheduler's queue.
queue_pods() {
  kubectl delete pods -l lesson=waiting
  kubectl get pod idle || start_idle
  orrery-debug hold scheduler
  kubectl create -f waiting.yaml
  forget_history
}

# bound POD NODE
bound() {
  saying '\(if .spec.nodeName then "It is on " + .spec.nodeName else "It has no node yet" end)' \
    equals "$2" "pod/$1" .spec.nodeName
}

# not_elsewhere POD NODE
not_elsewhere() {
  saying 'It is on \(.spec.nodeName), and a pod is bound only once' satisfies "pod/$1" ".spec.nodeName | IN(null, \"$2\")"
}
