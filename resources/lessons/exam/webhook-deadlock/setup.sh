set -e
. /opt/orrery/lesson.sh
for namespace in policy {{param.ns}}; do kubectl create namespace $namespace; done
cd "$(mktemp -d)"
for name in former present; do
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -subj /CN=gatekeeper-$name \
    -addext subjectAltName=DNS:gatekeeper.policy.svc -keyout $name.key -out $name.crt
done
kubectl -n policy create secret tls gatekeeper --cert=present.crt --key=present.key
kubectl -n policy create service clusterip gatekeeper --tcp=443:443
kubectl -n kube-system rollout status deployment/metrics-server
kubectl create -f - <<EOF
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: gatekeeper}
webhooks:
- name: pods.policy.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Fail
  timeoutSeconds: 2
  clientConfig:
    service: {namespace: policy, name: gatekeeper, path: /pods, port: {{param.link.port}}}
    caBundle: $(base64 -w0 {{param.link.bundle}}.crt)
  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
EOF
rm ./*.key ./*.crt
sleep 2
kubectl -n policy create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: gatekeeper}
spec:
  selector: {matchLabels: {app: gatekeeper}}
  template:
    metadata: {labels: {app: gatekeeper}}
    spec:
      volumes: [{name: tls, secret: {secretName: gatekeeper}}]
      containers:
      - name: webhook
        image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
        args: [webhook, --tls-cert-file=/tls/tls.crt, --tls-private-key-file=/tls/tls.key]
        readinessProbe: {httpGet: {scheme: HTTPS, port: 443, path: /readyz}, periodSeconds: 5}
        volumeMounts: [{name: tls, mountPath: /tls, readOnly: true}]
EOF
kubectl -n {{param.ns}} create deployment seats --image=nginx --replicas=2
{{#hard}}
kubectl create namespace metering
kubectl create -f - <<'EOF'
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1alpha1.usage.example.com}
spec:
  group: usage.example.com
  version: v1alpha1
  groupPriorityMinimum: 100
  versionPriority: 100
  insecureSkipTLSVerify: true
  service: {namespace: metering, name: usage-api}
EOF
sleep 5
kubectl delete namespace metering --wait=false
eventually prints DiscoveryFailed field namespace/metering .status.conditions
{{/hard}}
forget_history
