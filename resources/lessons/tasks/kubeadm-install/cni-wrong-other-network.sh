sed 's,10.244.0.0/16,10.42.0.0/16,' kube-flannel.yaml | kubectl apply -f -
