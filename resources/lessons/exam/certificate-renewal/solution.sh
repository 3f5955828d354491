kubeadm certs check-expiration
echo {{param.cert.name}} > /root/expiring.txt
kubeadm certs renew {{param.cert.name}}
# An organization in the certificate is a group in Kubernetes.
kubeadm kubeconfig user --client-name {{param.user.name}} --org {{param.user.group}} \
  --validity-period $(({{param.user.days}} * 24))h > /root/{{param.user.name}}.conf
{{#hard}}
kubeadm token create --ttl {{param.hours}}h --print-join-command > /root/join.sh
{{/hard}}
# The kubelet starts the container again. Deleting the mirror pod would not.
crictl stop $(crictl ps -q --name kube-apiserver)
until kubectl get --raw /readyz --request-timeout=3s; do sleep 5; done
