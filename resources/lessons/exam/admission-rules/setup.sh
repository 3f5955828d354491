set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
mkdir -p answers
kubectl create namespace governance
{{#hard}}
kubectl create namespace {{param.ns}}-prod
{{/hard}}
kubectl label namespace {{param.ns}} governed=true
kubectl -n governance create configmap ceilings --from-literal=replicas={{param.most}}
kubectl -n governance create configmap ceilings-draft --from-literal=replicas=5
# grant USER VERBS CONFIGMAP
grant() {
  kubectl -n governance create role $4 --verb=$2 --resource=configmaps --resource-name=$3
  kubectl -n governance create rolebinding $4 --role=$4 --user=$1
}
grant {{param.user.can}} get,update,patch ceilings rota-1
grant {{param.user.cannot}} get,update,patch ceilings-draft rota-2
grant wen get ceilings rota-3
kubectl -n {{param.ns}} create deployment forum --image=nginx:1.27 --replicas=0
# policy NAME GROUP RESOURCE ACTION VALIDATIONS [PARAMKIND PARAMREF]
policy() {
  kubectl create -f - <<EOF
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: $1}
spec:
  $6
  matchConstraints:
    resourceRules:
    - {apiGroups: ['$2'], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [$3]}
  validations: $5
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: $1-governed}
spec:
  policyName: $1
  validationActions: [$4]
  $7
  matchResources:
    namespaceSelector:
      matchLabels: {governed: 'true'}
EOF
}
policy house-rules apps deployments Deny "
  - expression: has(object.metadata.labels) && '{{param.label}}' in object.metadata.labels
    message: a Deployment needs the label {{param.label}}
  - expression: object.spec.template.spec.containers.all(c, c.image.contains(':') && !c.image.endsWith(':latest'))
    message: images need a fixed tag
  - expression: object.spec.replicas <= int(params.data.replicas)
    message: too many replicas" 'paramKind: {apiVersion: v1, kind: ConfigMap}' \
  'paramRef: {name: ceilings, namespace: governance, parameterNotFoundAction: Deny}'
policy pod-budget '' pods Deny "
  - expression: >-
      object.spec.containers.all(c, has(c.resources) && has(c.resources.limits) && 'memory' in c.resources.limits &&
      !quantity(c.resources.limits.memory).isGreaterThan(quantity('192Mi')))
    message: each container needs a memory limit within the budget"
policy service-rules '' services Warn "
  - expression: object.spec.type != 'NodePort'
    message: node ports are being phased out"
eventually not kubectl -n {{param.ns}} run trial --image=nginx --dry-run=server
kubectl -n {{param.ns}} scale deployment forum --replicas=1
cat > wiki.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: wiki
spec:
  replicas: 6
  selector:
    matchLabels: {app: wiki}
  template:
    metadata:
      labels: {app: wiki}
    spec:
      containers:
      - name: wiki
        image: nginx
        resources:
          limits: {memory: 64Mi}
EOF
remember validatingadmissionpolicies '.items[*].spec'
remember validatingadmissionpolicybindings '.items[*].spec' --field-selector=metadata.name=house-rules-governed
remember validatingadmissionpolicybindings '.items[*].spec' --field-selector=metadata.name=pod-budget-governed
remember validatingadmissionpolicybindings '.items[*].spec' --field-selector=metadata.name=service-rules-governed
remember namespace/{{param.ns}} .metadata.labels
