# The group also gets the built-in role view in the namespace.
k='kubectl -n {{param.ns}}'
kubectl get clusterrolebindings -o wide | grep support
kubectl delete clusterrolebinding dashboards
kubectl patch clusterrolebinding incident-response --type=json -p '[{"op": "remove", "path": "/subjects/1"}]'
kubectl label clusterrole desk-settings example.com/helpdesk-
kubectl create clusterrole helpdesk --aggregation-rule=example.com/helpdesk=true
kubectl create clusterrole helpdesk-extra --verb={{param.extra.verb}} --resource={{param.extra.resource}}
kubectl label clusterrole helpdesk-extra example.com/helpdesk=true
$k create rolebinding helpdesk --clusterrole=helpdesk --group=support
$k create -f - <<'EOF'
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: scale-queue}
rules:
- {apiGroups: [apps], resources: [deployments], resourceNames: [queue], verbs: [get]}
- {apiGroups: [apps], resources: [deployments/scale], resourceNames: [queue], verbs: [patch]}
EOF
$k create rolebinding scale-queue --role=scale-queue --user=noor
kubectl create clusterrole metrics-path --verb=get --non-resource-url=/metrics
kubectl create clusterrolebinding metrics-path --clusterrole=metrics-path --user=uptime
$k create rolebinding viewers --clusterrole=view --group=support
