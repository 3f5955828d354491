set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
k() { kubectl -n {{param.ns}} "$@"; }
head -c 24 /dev/urandom | base64 | tee /opt/orrery/signing.key > /root/signing.key
k create -f - <<'EOF'
apiVersion: v1
kind: ConfigMap
metadata: {name: feed-v1}
immutable: true
data: {LOG_LEVEL: info, CACHE_SECONDS: "60", REGION: north}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: feed}
spec:
  replicas: 1
  selector: {matchLabels: {app: feed}}
  strategy: {rollingUpdate: {maxSurge: 50%, maxUnavailable: 50%}}
  template:
    metadata: {labels: {app: feed}}
    spec:
      containers:
      - name: feed
        image: nginx:1.27
        env: [{name: BUILD, value: b171}]
        envFrom: [{configMapRef: {name: feed-v1}}]
EOF
k rollout status deployment/feed
release() {
  k patch deployment feed -p "spec: {template: {spec: {containers: [{name: feed, image: '$1',
    env: [{name: BUILD, value: $2}]}]}}}"
  k rollout status deployment/feed
}
release nginx:1.26 b188
release nginx:1.27 b203
release nginx:1.28 b219
release nginx:1.29 b240
k scale deployment feed --replicas=4
k rollout status deployment/feed
k rollout pause deployment/feed
remember deployment/feed .metadata.uid -n {{param.ns}}
