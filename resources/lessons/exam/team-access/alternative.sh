# Manifests with one rule for each resource, and new bindings in place of the shared ones.
kubectl apply -f - <<'EOF'
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: workload-operator}
rules:
- {apiGroups: [apps], resources: [{{param.workload.resource}}], verbs: [{{param.verb}}, list, get]}
- {apiGroups: [apps], resources: [deployments], verbs: [{{param.verb}}, list, get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: release-writer}
rules:
- {apiGroups: [""], resources: [configmaps], resourceNames: [release], verbs: [get, {{param.verb}}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: more-to-view
  labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}
rules:
- {apiGroups: [{{param.extra.group}}], resources: [{{param.extra.resource}}], verbs: [watch, list, get]}
EOF
for stage in dev prod; do
  kubectl -n {{param.ns}}-$stage create rolebinding crew --clusterrole=workload-operator --group={{param.group}}
done
kubectl -n {{param.ns}}-dev create serviceaccount publisher
kubectl -n {{param.ns}}-prod create rolebinding release-writer --clusterrole=release-writer \
  --user=system:serviceaccount:{{param.ns}}-dev:publisher
kubectl -n {{param.ns}}-prod delete rolebinding support
kubectl -n {{param.ns}}-prod create rolebinding on-call --role=support --user=on-call
kubectl delete clusterrolebinding inventory
kubectl create clusterrolebinding auditor --clusterrole=inventory --user=auditor
