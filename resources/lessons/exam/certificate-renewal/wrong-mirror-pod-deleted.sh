# Deletes the mirror pod, which leaves the container running.
echo {{param.cert.name}} > /root/expiring.txt
kubeadm certs renew {{param.cert.name}}
kubeadm kubeconfig user --client-name {{param.user.name}} --org {{param.user.group}} \
  --validity-period $(({{param.user.days}} * 24))h > /root/{{param.user.name}}.conf
kubeadm token create --ttl {{param.hours}}h --print-join-command > /root/join.sh
kubectl -n kube-system delete pod kube-apiserver-controlplane --wait=false
