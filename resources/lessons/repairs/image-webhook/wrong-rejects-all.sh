sed -i 's/defaultAllow: true/defaultAllow: false/' /etc/kubernetes/pki/admission/admission.yaml
crictl stop $(crictl ps -q --name kube-apiserver)
