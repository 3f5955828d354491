yq '.spec.signerName = "kubernetes.io/kube-apiserver-client" | .spec.usages = ["server auth"]' csr.yaml | kubectl create -f -
