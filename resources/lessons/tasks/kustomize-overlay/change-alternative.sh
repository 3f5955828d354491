cd /root/shop/staging
cat > web.yaml <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  template: {spec: {containers: [{name: nginx, image: "nginx:1.27"}]}}
EOF
cat > kustomization.yml <<EOF
namespace: staging
resources:
  - ../base/
patches:
  - path: web.yaml
EOF
