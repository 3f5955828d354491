# -y answers kubeadm's question.
kubeadm upgrade apply -y v1.37.0
