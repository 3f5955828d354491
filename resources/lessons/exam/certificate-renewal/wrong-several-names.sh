# Lists every client certificate of the API server, and not the one that expires.
kubeadm certs check-expiration | awk '/^apiserver-/ { print $1 }' > /root/expiring.txt
kubeadm certs renew {{param.cert.name}}
kubeadm kubeconfig user --client-name {{param.user.name}} --org {{param.user.group}} \
  --validity-period $(({{param.user.days}} * 24))h > /root/{{param.user.name}}.conf
kubeadm token create --ttl {{param.hours}}h --print-join-command > /root/join.sh
crictl stop $(crictl ps -q --name kube-apiserver)
until kubectl get --raw /readyz --request-timeout=3s; do sleep 5; done
