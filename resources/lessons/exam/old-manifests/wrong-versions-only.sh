# Only the budget is valid after this.
sed -i -e 's|apps/v1beta1|apps/v1|; s|extensions/v1beta1|networking.k8s.io/v1|' \
  -e 's|/v2beta1|/v2|; s|policy/v1beta1|policy/v1|' news/app.yaml
kubectl -n {{param.ns}} apply -f news/app.yaml
kubectl api-versions > answers/version.txt
