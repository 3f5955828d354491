set -e
. /opt/orrery/lesson.sh
kubectl apply -f ingress-nginx.yaml
rm ingress-nginx.yaml
mkdir -p /root/ca
work=$(mktemp -d)
new() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 "$@"; }
new -subj '/CN=Shop CA' -keyout /root/ca/ca.key -out /root/ca/ca.crt
cp /root/ca/ca.crt /opt/orrery/ca.crt
new -subj /CN=staging.example -addext subjectAltName=DNS:staging.example -keyout "$work/key" -out "$work/crt"
kubectl create secret tls shop-tls --cert="$work/crt" --key="$work/key"
rm -r "$work"
kubectl run shop --image=hashicorp/http-echo --port=5678 --expose -- '-text=your card number'
kubectl create ingress shop --class=nginx --rule='shop.example/*=shop:5678,tls=shop-tls' \
  --annotation=nginx.ingress.kubernetes.io/ssl-redirect=false
kubectl -n ingress-nginx rollout status deployment/ingress-nginx-controller
eventually curl -f -m 1 -H Host:shop.example "$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx)"
echo "$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx) shop.example" >> /etc/hosts
