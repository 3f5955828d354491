set -e
. /opt/orrery/lesson.sh
kubectl create namespace shop
kubectl -n shop create deployment storefront --image=nginx
kubectl -n shop rollout status deployment/storefront
cd /etc/kubernetes
sha256sum pki/ca.crt > /opt/orrery/ca.sha256
work=$(mktemp -d)

# expire CERTIFICATE KEY EXTENSION...: signs the certificate again, valid until this second.
expire() {
  local subject
  subject=$(openssl x509 -in "$1" -noout -subject | sed 's|^subject=|/|; s|, |/|g; s| ||g')
  printf '%s\n' "${@:3}" > "$work/extensions"
  openssl req -new -key "$2" -subj "$subject" |
    openssl x509 -req -CA pki/ca.crt -CAkey pki/ca.key -days 0 -extfile "$work/extensions" -out "$1"
}
expire_kubeconfig() {
  awk '/client-certificate-data/ {print $2}' "$1" | base64 -d > "$work/crt"
  awk '/client-key-data/ {print $2}' "$1" | base64 -d > "$work/key"
  expire "$work/crt" "$work/key" extendedKeyUsage=clientAuth
  sed -i "s|client-certificate-data: .*|client-certificate-data: $(base64 -w0 "$work/crt")|" "$1"
}
restart() {
  crictl stop "$(crictl ps -q --name "$1")"
  eventually prints . crictl ps -q --name "$1"
}

for name in controller-manager scheduler; do
  expire_kubeconfig $name.conf
  sleep 1
  restart kube-$name
done
kubectl -n shop scale deployment storefront --replicas=3

expire_kubeconfig admin.conf
expire_kubeconfig super-admin.conf
cp admin.conf ~/.kube/config
names=$(openssl x509 -in pki/apiserver.crt -noout -ext subjectAltName | tail -1 | sed 's/IP Address/IP/g; s/ //g')
expire pki/apiserver.crt pki/apiserver.key extendedKeyUsage=serverAuth "subjectAltName=$names"
restart kube-apiserver
rm -r "$work"
eventually prints 'certificate has expired' sh -c 'kubectl get nodes 2>&1'
