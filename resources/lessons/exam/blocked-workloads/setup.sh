set -e
. /opt/orrery/lesson.sh
ns={{param.ns}}
kubectl create namespace $ns
kubectl label namespace $ns pod-security.kubernetes.io/enforce=baseline governed=true
kubectl -n $ns create quota memory --hard=limits.memory=1Gi
kubectl -n $ns create -f - <<'EOF'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: owner}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  validations:
  - expression: has(object.metadata.labels) && 'owner' in object.metadata.labels
    message: every pod needs the label owner, with the name of a team
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: owner}
spec:
  policyName: owner
  validationActions: [Deny]
  matchResources: {namespaceSelector: {matchLabels: {governed: "true"}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: billing}
data: {{param.setting.data}}
EOF
old=$(crictl ps -q --name kube-controller-manager)
sed -i 's/--controllers=.*/&,-{{param.controller.name}}/' /etc/kubernetes/manifests/kube-controller-manager.yaml
eventually not prints "$old" crictl ps -q
kubectl create deployment canary --image=nginx
yq -o json <<'EOF' | jq '.spec.template |= ({{param.admission.break}})' | kubectl -n $ns create -f -
apiVersion: apps/v1
kind: Deployment
metadata: {name: billing}
spec:
  replicas: 2
  selector: {matchLabels: {app: billing}}
  template:
    metadata: {labels: {app: billing, owner: finance}}
    spec:
      containers:
      - name: app
        image: registry.example/billing:2.4
        envFrom: [{configMapRef: {name: billing}}]
        resources: {requests: {memory: 32Mi}, limits: {memory: 64Mi}}
        readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3}
EOF
sleep 20
eventually ready pod/kube-controller-manager-controlplane -n kube-system
remember deployment/billing '.spec.template.spec.containers[*]["image", "command", "args", "readinessProbe"]' -n $ns
remember namespace/$ns .metadata.labels
remember resourcequota/memory .spec -n $ns
remember validatingadmissionpolicy/owner .spec
remember validatingadmissionpolicybinding/owner .spec
