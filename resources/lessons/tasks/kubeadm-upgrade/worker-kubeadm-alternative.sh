ssh node01 sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
ssh node01 'apt update && apt install -y --allow-change-held-packages kubeadm=1.37.0-1.1 && sudo kubeadm upgrade node'
