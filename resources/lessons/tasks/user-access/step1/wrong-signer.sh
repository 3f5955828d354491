yq '.spec.signerName = "kubernetes.io/kube-apiserver-client-kubelet" | .spec.usages = ["client auth"]' csr.yaml | kubectl create -f -
