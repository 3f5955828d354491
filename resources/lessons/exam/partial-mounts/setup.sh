set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
$k create configmap site --from-literal=banner='Spring issue' \
  --from-literal=status.conf='server { listen 8081; return 200 "status ok\n"; }'
$k create secret generic site --from-literal=key=practice-key --from-literal=admin=practice-admin
eventually $k get serviceaccount default
$k create -f - <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: content}
spec: {accessModes: [ReadWriteOnce], storageClassName: standard, resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: editor}
spec:
  volumes: [{name: content, persistentVolumeClaim: {claimName: content}}]
  containers:
  - name: editor
    image: busybox
    command:
    - sh
    - -c
    - for name in drafts approved published; do mkdir -p /content/$name; echo $name > /content/$name/index.html; done; sleep infinity
    volumeMounts: [{name: content, mountPath: /content}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: site}
spec:
  replicas: 1
  selector: {matchLabels: {app: site}}
  template:
    metadata: {labels: {app: site}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - {name: nginx, image: "nginx:1.27"}
EOF
$k wait --for=condition=Ready pod/editor
remember pod/editor .metadata.uid -n {{param.ns}}
for kind in configmap secret; do remember $kind/site .data -n {{param.ns}}; done
