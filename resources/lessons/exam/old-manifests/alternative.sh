# Edits the file in place.
sed -i -e 's|apps/v1beta1|apps/v1|; s|extensions/v1beta1|networking.k8s.io/v1|' \
  -e 's|/v2beta1|/v2|; s|policy/v1beta1|policy/v1|' \
  -e 's|beta.kubernetes.io|kubernetes.io|; s|^  replicas: 2|&\n  selector: {matchLabels: {app: news}}|' \
  -e '/annotations:/d; /ingress.class/d; s|^  rules:|  ingressClassName: public\n&|; /servicePort/d' \
  -e 's|^        backend:|        pathType: {{param.path.type}}\n&|' \
  -e 's|serviceName: news|service: {name: news, port: {number: 80}}|' \
  -e 's|targetAverageUtilization: \(.*\)|target: {type: Utilization, averageUtilization: \1}|' \
  -e 's|^metadata:|&\n  namespace: {{param.ns}}|' news/app.yaml
kubectl create -f news/app.yaml
echo 'apiVersion: {{param.lookup.answer}}' > answers/version.txt
