cat > /root/shop/staging/kustomization.yaml <<EOF
resources:
- ../base
namespace: staging
EOF
