# replica_set NAME LABELS: the only ReplicaSet, with three ready pods and a held controller.
replica_set() {
  kubectl delete replicasets,pods --all
  kubectl create -f - <<END
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: $1}
spec:
  replicas: 3
  selector: {matchLabels: {$2}}
  template:
    metadata: {labels: {$2}}
    spec: {containers: [{name: $1, image: nginx}]}
END
  eventually equals 3 "replicaset/$1" .status.readyReplicas
  sleep 2
  orrery-debug hold replicaset-controller
}

delete_pods() { kubectl delete $(kubectl get pods -o name | head -n "$1"); }

has_pods() { saying 'Pods with app=web: \(.items | length)' satisfies pods ".items | length == $1" -l app=web; }
