yq '.spec.signerName = "kubernetes.io/kube-apiserver-client" | .spec.usages = ["digital signature", "client auth"]' csr.yaml | kubectl create -f -
