# Binds a ClusterRole in one namespace, and empties the old bindings.
k='kubectl -n {{param.ns}}'
kubectl create clusterrole lister --verb=get,list --resource={{param.resource}}
kubectl -n catalog create rolebinding lister --clusterrole=lister --user=system:serviceaccount:{{param.ns}}:stocktake
kubectl patch clusterrolebinding quick-fix --type=merge -p '{"subjects": []}'
kubectl -n catalog patch rolebinding imports --type=merge -p '{"subjects": []}'
$k set serviceaccount deployment stocktake stocktake
$k get deployment stocktake -o json | jq '.spec.template.spec |= (.automountServiceAccountToken = true
  | .volumes = [{name: "t", projected: {sources: [{serviceAccountToken: {audience: "archive", expirationSeconds: 1800, path: "token"}}]}}]
  | .containers[0].volumeMounts = [{name: "t", mountPath: "/var/run/archive", readOnly: true}])' | $k apply -f -
$k apply -f - <<< '{apiVersion: v1, kind: ServiceAccount, metadata: {name: default}, automountServiceAccountToken: false}'
$k create token courier --duration=$(({{param.hours}} * 60))m > courier.token
$k delete secret courier-b
