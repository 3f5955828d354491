k='kubectl -n {{param.ns}}'
# The role and its binding belong in the namespace of the objects, not that of the account.
kubectl -n catalog create role stocktake --verb=list --resource={{param.resource}}
kubectl -n catalog create rolebinding stocktake --role=stocktake --serviceaccount={{param.ns}}:stocktake
# The account turns the token off, and the pod's setting overrides that.
$k patch deployment stocktake -p '
spec:
  template:
    spec:
      serviceAccountName: stocktake
      automountServiceAccountToken: true
{{#hard}}
      volumes:
      - name: archive
        projected: {sources: [{serviceAccountToken: {audience: archive, expirationSeconds: 1800, path: token}}]}
      containers:
      - {name: stocktake, volumeMounts: [{name: archive, mountPath: /var/run/archive}]}
{{/hard}}
'
kubectl get rolebindings,clusterrolebindings -A -o wide | grep {{param.ns}}/default
kubectl delete clusterrolebinding quick-fix
kubectl -n catalog delete rolebinding imports
$k patch serviceaccount default -p 'automountServiceAccountToken: false'
$k create token courier --duration={{param.hours}}h > /root/courier.token
{{#hard}}
# A long-lived token ends with its Secret. Compare the file with both.
$k get secret courier-b -o jsonpath='{.data.token}' | base64 -d | cmp - /root/leaked.token && $k delete secret courier-b
{{/hard}}
$k rollout status deployment/stocktake
