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

# Leaves only the pods of waiting.yaml in the held scheduler's queue.
queue_pods() {
  kubectl delete pods -l lesson=waiting
  orrery-debug hold scheduler
  kubectl create -f waiting.yaml
  forget_history
}

again='To try again: kubectl replace --force -f waiting.yaml'

# bound POD NODE
bound() {
  saying "\(if .spec.nodeName then \"It is on \" + .spec.nodeName + \". $again\" else \"It has no node yet\" end)" \
    equals "$2" "pod/$1" .spec.nodeName
}
