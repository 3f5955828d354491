dev={{param.ns}}-dev prod={{param.ns}}-prod
kubectl create clusterrole workload-operator --verb=get,list,{{param.verb}} \
  --resource=deployments,{{param.workload.resource}}
# A RoleBinding grants a ClusterRole in its own namespace only.
kubectl -n $dev create rolebinding operators --clusterrole=workload-operator --group={{param.group}}
kubectl -n $prod create rolebinding operators --clusterrole=workload-operator --group={{param.group}}

# The Role and its binding belong in the ConfigMap's namespace.
kubectl -n $dev create serviceaccount publisher
kubectl -n $prod create role publisher --verb=get,{{param.verb}} --resource=configmaps --resource-name=release
kubectl -n $prod create rolebinding publisher --role=publisher --serviceaccount=$dev:publisher

# Two bindings give contractor Secrets, and both have another subject.
kubectl -n $prod patch rolebinding support -p '{"subjects": [{"kind": "User", "name": "on-call"}]}'
kubectl patch clusterrolebinding inventory -p '{"subjects": [{"kind": "User", "name": "auditor"}]}'

{{#hard}}
# view collects the rules of all ClusterRoles with this label.
kubectl create clusterrole view-extra --verb=get,list,watch --resource={{param.extra.resource}}.{{param.extra.group}}
kubectl label clusterrole view-extra rbac.authorization.k8s.io/aggregate-to-view=true
{{/hard}}
