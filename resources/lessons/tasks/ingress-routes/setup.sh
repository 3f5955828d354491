set -e
kubectl apply -f ingress-nginx.yaml
kubectl run shop --image=nginx --port=80 --expose
kubectl run docs --image=httpd
kubectl expose pod docs --port=8080 --target-port=80
openssl req -x509 -newkey rsa:2048 -nodes -keyout shop.key -out shop.crt \
  -subj /CN=shop.example -addext subjectAltName=DNS:shop.example
kubectl -n ingress-nginx rollout status deployment/ingress-nginx-controller
edge=$(kubectl -n ingress-nginx get service ingress-nginx-controller -o 'jsonpath={.spec.clusterIP}')
echo "$edge shop.example docs.example" >> /etc/hosts
