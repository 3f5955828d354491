kubectl -n scanner get secret scanner -o jsonpath='{.data.tls\.crt}' | base64 -d > /etc/kubernetes/pki/admission/ca.crt
yq -i 'del(.plugins[0].configuration.imagePolicy.defaultAllow)' /etc/kubernetes/pki/admission/admission.yaml
yq -i '.metadata.annotations.restarted = "1"' /etc/kubernetes/manifests/kube-apiserver.yaml
