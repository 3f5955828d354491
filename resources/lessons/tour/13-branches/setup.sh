set -e
. /opt/orrery/lesson.sh
# The probe and the hook let a rolling update lose no request. The delay stands for an application's start-up.
kubectl apply -f - <<'YAML'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels: {app: web}
spec:
  replicas: 3
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
        - name: nginx
          image: nginx
          readinessProbe:
            tcpSocket: {port: 80}
            initialDelaySeconds: 5
            periodSeconds: 1
          lifecycle:
            preStop:
              sleep: {seconds: 2}
YAML
kubectl expose deployment web --port=80
kubectl rollout status deployment/web
cat > /opt/orrery/branches.sh <<'SH'
. /opt/orrery/lesson.sh
deleted_pods() { grep -Ec '^api [^ ]+ delete[a-z]* pods ' /opt/orrery/history; }
has_traffic() {
  local requests
  requests=$(kubectl logs -l app=web --since=10s --tail=10 --request-timeout=3s | grep -c 'GET /')
  ((requests >= 5)) || found "web's pods answered $requests requests in the last 10 seconds. Use Send traffic."
}
no_pod_deleted() { (($(deleted_pods) == 0)) || found "$1"; }
# For `orrery lesson test`, which has no window to send traffic from.
send_requests() { for _ in 1 2 3 4 5 6; do responds web 80 > /dev/null; done; }
SH
forget_history
