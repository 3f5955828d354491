sed -i 's#^\( *\)- kube-apiserver$#&\n\1--audit-log-path=/var/log/kubernetes/audit.log#' /etc/kubernetes/manifests/kube-apiserver.yaml
