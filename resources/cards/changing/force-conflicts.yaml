goal: Apply `<name>.yaml` on the server side, and take over the field that another manager owns.
command: kubectl apply
level: 3
topics: [ckad/workloads]
view: api-server
setup: |-
  kubectl create configmap <name> --from-literal=mode=old
  manifest <name>.yaml create configmap <name> --from-literal=mode=new
check: conforms configmap/<name> 'want(.data.mode; "new"), must(any(.metadata.managedFields[]?; .operation == "Apply"); "was not applied on the server side")' --show-managed-fields
answer: kubectl apply --server-side --force-conflicts -f <name>.yaml
note: To leave a field to its manager, remove it from the file instead.
alternative: kubectl apply -f <name>.yaml --server-side --force-conflicts --field-manager=release
nearMiss: kubectl apply -f <name>.yaml
