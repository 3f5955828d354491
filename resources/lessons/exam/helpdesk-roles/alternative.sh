# Recreates the shared binding, and writes the roles as manifests.
k='kubectl -n {{param.ns}}'
kubectl delete clusterrolebinding dashboards incident-response
kubectl create clusterrolebinding platform --clusterrole={{param.broad}} --group=platform
kubectl label --overwrite clusterrole desk-settings example.com/helpdesk=false
kubectl create -f - <<'EOF'
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: helpdesk}
aggregationRule:
  clusterRoleSelectors: [{matchExpressions: [{key: example.com/helpdesk, operator: In, values: ["true"]}]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: helpdesk-extra, labels: {example.com/helpdesk: "true"}}
rules:
- {apiGroups: [""], resources: [pods, {{param.extra.resource}}], verbs: [get, list]}
- {apiGroups: [""], resources: [{{param.extra.resource}}], verbs: [{{param.extra.verb}}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: operations}
rules:
- {apiGroups: [apps], resources: [deployments, deployments/scale], resourceNames: [queue], verbs: [get, list, watch]}
- {apiGroups: [apps], resources: [deployments/scale], resourceNames: [queue], verbs: [patch, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: uptime}
rules: [{nonResourceURLs: [/metrics], verbs: [get]}]
EOF
$k create rolebinding support --clusterrole=helpdesk --group=support
$k create rolebinding noor --clusterrole=operations --user=noor
kubectl create clusterrolebinding uptime --clusterrole=uptime --user=uptime
