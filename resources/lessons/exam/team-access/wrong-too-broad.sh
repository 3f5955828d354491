# Binds the group in every namespace.
dev={{param.ns}}-dev prod={{param.ns}}-prod
kubectl create clusterrole workload-operator --verb=get,list,{{param.verb}} \
  --resource=deployments,{{param.workload.resource}}
kubectl -n $dev create serviceaccount publisher
kubectl -n $prod create role publisher --verb=get,{{param.verb}} --resource=configmaps --resource-name=release
kubectl -n $prod create rolebinding publisher --role=publisher --serviceaccount=$dev:publisher
kubectl -n $prod patch rolebinding support -p '{"subjects": [{"kind": "User", "name": "on-call"}]}'
kubectl patch clusterrolebinding inventory -p '{"subjects": [{"kind": "User", "name": "auditor"}]}'
kubectl create clusterrole view-extra --verb=get,list,watch --resource={{param.extra.resource}}.{{param.extra.group}}
kubectl label clusterrole view-extra rbac.authorization.k8s.io/aggregate-to-view=true
kubectl create clusterrolebinding operators --clusterrole=workload-operator --group={{param.group}}
