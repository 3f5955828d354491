cat > /root/shop/staging/kustomization.yaml <<EOF
resources: [../base]
namespace: staging
replicas:
  - {name: web, count: 2}
images:
  - {name: nginx, newTag: "1.27"}
EOF
kubectl -n staging create deployment web --image=nginx:1.27 --replicas=2
