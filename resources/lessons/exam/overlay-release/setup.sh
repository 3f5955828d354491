set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
mkdir -p notes/base notes/overlays/{{param.ns}}
cd notes
cat > base/deployment.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: notes
spec:
  selector:
    matchLabels:
      app: notes
  template:
    metadata:
      labels:
        app: notes
    spec:
      containers:
      - name: web
        image: nginx:1.26
        envFrom:
        - configMapRef:
            name: settings
EOF
kubectl create service clusterip notes --tcp=80:80 --dry-run=client -o yaml > base/service.yaml
kubectl run debug --image=busybox --dry-run=client -o yaml -- sleep infinity > base/debug.yaml
cat > base/kustomization.yaml <<'EOF'
resources:
- deployment.yaml
- service.yaml
- debug.yaml
configMapGenerator:
- name: settings
  literals:
  - LOG_LEVEL=debug
  - PAGE_SIZE=20
EOF
cat > overlays/{{param.ns}}/kustomization.yaml <<'EOF'
namespace: default
resources:
- ../base
EOF
sha256sum $PWD/base/* > /opt/orrery/base.sha256
keep_originals /opt/orrery/base.sha256
