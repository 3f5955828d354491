# "replicas" names a Deployment, and "images" an image. The tag is quoted, or YAML would read a number.
cat > /root/shop/staging/kustomization.yaml <<EOF
resources: [../base]
namespace: staging
replicas:
  - {name: web, count: 2}
images:
  - {name: nginx, newTag: "1.27"}
EOF
