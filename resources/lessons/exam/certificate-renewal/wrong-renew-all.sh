# Renews every certificate.
echo {{param.cert.name}} > /root/expiring.txt
kubeadm certs renew all
kubeadm kubeconfig user --client-name {{param.user.name}} --org {{param.user.group}} \
  --validity-period $(({{param.user.days}} * 24))h > /root/{{param.user.name}}.conf
kubeadm token create --ttl {{param.hours}}h --print-join-command > /root/join.sh
crictl stop $(crictl ps -q --name kube-apiserver)
