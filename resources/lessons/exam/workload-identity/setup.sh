set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
kubectl create namespace catalog
$k create serviceaccount courier
kubectl create clusterrolebinding quick-fix --clusterrole=view --serviceaccount={{param.ns}}:default
kubectl -n catalog create rolebinding imports --clusterrole=edit --serviceaccount={{param.ns}}:default
$k create -f - <<'EOF'
apiVersion: v1
kind: ServiceAccount
metadata: {name: stocktake}
automountServiceAccountToken: false
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: stocktake}
spec:
  replicas: 1
  selector: {matchLabels: {app: stocktake}}
  template:
    metadata: {labels: {app: stocktake}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - {name: stocktake, image: bitnami/kubectl, command: [sleep, infinity]}
EOF
{{#hard}}
for name in courier-a courier-b; do
  $k create -f - <<EOF
apiVersion: v1
kind: Secret
metadata: {name: $name, annotations: {kubernetes.io/service-account.name: courier}}
type: kubernetes.io/service-account-token
EOF
  eventually prints . field secret/$name .data.token -n {{param.ns}}
done
field secret/courier-a .data.token -n {{param.ns}} | base64 -d > /opt/orrery/kept.token
field secret/courier-b .data.token -n {{param.ns}} | base64 -d | tee leaked.token > /opt/orrery/leaked.token
{{/hard}}
$k rollout status deployment/stocktake
