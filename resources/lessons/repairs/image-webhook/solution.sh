cd /etc/kubernetes/pki/admission
# Every call failed, because the kubeconfig trusts the certificate of a retired scanner.
sed -i 's|/ca.crt|/scanner.crt|' scanner.conf
# Nobody noticed, because a failed call admitted the pod.
sed -i 's/defaultAllow: true/defaultAllow: false/' admission.yaml
# The kubelet starts the container again, which reads both files.
crictl stop $(crictl ps -q --name kube-apiserver)
