set -e
. /opt/orrery/lesson.sh
kubectl create namespace checks
cd "$(mktemp -d)"
for name in old new; do
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -subj /CN=screen-$name \
    -addext subjectAltName=DNS:screen.checks.svc -keyout $name.key -out $name.crt
done
kubectl -n checks create secret tls screen --cert=new.crt --key=new.key
kubectl -n checks create service clusterip screen --tcp=443:443
kubectl -n kube-system rollout status deployment/metrics-server
kubectl create -f - <<EOF
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: screen}
webhooks:
- name: screen.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Fail
  timeoutSeconds: 2
  clientConfig:
    service: {namespace: checks, name: screen, path: /pods, port: 443}
    caBundle: $(base64 -w0 old.crt)
  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
EOF
rm ./*.key ./*.crt
sleep 2
kubectl -n checks create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: screen}
spec:
  selector: {matchLabels: {app: screen}}
  template:
    metadata: {labels: {app: screen}}
    spec:
      volumes: [{name: tls, secret: {secretName: screen}}]
      containers:
      - name: webhook
        image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
        args: [webhook, --tls-cert-file=/tls/tls.crt, --tls-private-key-file=/tls/tls.key]
        readinessProbe: {httpGet: {scheme: HTTPS, port: 443, path: /readyz}, periodSeconds: 5}
        volumeMounts: [{name: tls, mountPath: /tls, readOnly: true}]
EOF
eventually prints FailedCreate kubectl -n checks get events
