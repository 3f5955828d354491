# Signs the user's certificate with openssl, and restarts the API server through its manifest.
cd /etc/kubernetes
echo {{param.cert.name}} > /root/expiring.txt
kubeadm certs renew {{param.cert.name}}
user=/root/{{param.user.name}}
openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout $user.key \
  -subj /O={{param.user.group}}/CN={{param.user.name}} -out $user.csr
openssl x509 -req -in $user.csr -CA pki/ca.crt -CAkey pki/ca.key -days {{param.user.days}} -out $user.crt
config="kubectl --kubeconfig $user.conf config"
$config set-cluster lab --server=https://192.168.64.10:6443 --certificate-authority=$PWD/pki/ca.crt
$config set-credentials me --client-certificate=$user.crt --client-key=$user.key
$config set-context lab --cluster=lab --user=me
$config use-context lab
token=$(kubeadm token generate)
kubeadm token create $token --ttl $(({{param.hours}} * 60))m
hash=$(openssl x509 -pubkey -noout -in pki/ca.crt | openssl pkey -pubin -outform der | sha256sum | cut -c1-64)
echo "kubeadm join --token=$token --discovery-token-ca-cert-hash=sha256:$hash 192.168.64.10:6443" > /root/join.sh
mv manifests/kube-apiserver.yaml .
while crictl ps -q --name kube-apiserver | grep -q .; do sleep 2; done
mv kube-apiserver.yaml manifests
