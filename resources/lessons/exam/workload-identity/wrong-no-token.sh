# Changes the account, but does not notice that it mounts no token.
k='kubectl -n {{param.ns}}'
kubectl -n catalog create role stocktake --verb=list --resource={{param.resource}}
kubectl -n catalog create rolebinding stocktake --role=stocktake --serviceaccount={{param.ns}}:stocktake
$k patch deployment stocktake -p '
spec:
  template:
    spec:
      serviceAccountName: stocktake
      volumes:
      - name: archive
        projected: {sources: [{serviceAccountToken: {audience: archive, expirationSeconds: 1800, path: token}}]}
      containers:
      - {name: stocktake, volumeMounts: [{name: archive, mountPath: /var/run/archive}]}
'
kubectl get rolebindings,clusterrolebindings -A -o wide | grep {{param.ns}}/default
kubectl delete clusterrolebinding quick-fix
kubectl -n catalog delete rolebinding imports
$k patch serviceaccount default -p 'automountServiceAccountToken: false'
$k create token courier --duration={{param.hours}}h > /root/courier.token
$k get secret courier-b -o jsonpath='{.data.token}' | base64 -d | cmp - /root/leaked.token && $k delete secret courier-b
$k rollout status deployment/stocktake
