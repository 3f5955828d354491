goal: In ConfigMap `<name>`, change the value of `colour` to `<value>`, and keep the other key.
command: kubectl edit
level: 1
topics: [ckad/configmaps, cka/configuration]
view: etcd
setup: kubectl create configmap <name> --from-literal=colour=<otherValue> --from-literal=token=<secret>
check: conforms configmap/<name> 'want(.data.colour; "<value>"), must(.data.token == "<secret>"; "has lost its other key")'
answer: kubectl edit cm <name>
keys: ":%s/<otherValue>/<value>/\r:wq\r"
note: The change is sent when you save and quit. To use an editor other than vi, set `KUBE_EDITOR=nano`.
alternative: |-
  kubectl patch cm <name> -p '{"data": {"colour": "<value>"}}'
nearMiss: kubectl create cm <name> --from-literal=colour=<value> --dry-run=client -o yaml | kubectl replace -f -
