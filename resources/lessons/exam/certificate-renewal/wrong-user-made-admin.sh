# Binds cluster-admin to the new user to make the kubeconfig work.
set -e
echo {{param.cert.name}} > /root/expiring.txt
kubeadm certs renew {{param.cert.name}}
kubeadm kubeconfig user --client-name={{param.user.name}} --org={{param.user.group}} --validity-period=$(({{param.user.days}} * 24))h > /root/{{param.user.name}}.conf
kubeadm token create --ttl={{param.hours}}h --print-join-command > /root/join.sh
kubectl create clusterrolebinding {{param.user.name}} --clusterrole=cluster-admin --user={{param.user.name}}
sleep 2
crictl stop "$(crictl ps -q --name kube-apiserver)"
sleep 30
