version=$(kubeadm version -o short) # Such as v1.37.0.
ssh node01 "
set -e
sed -i s/v1.36/${version%.*}/ /etc/apt/sources.list.d/kubernetes.list
apt-get update
apt-mark unhold kubeadm
apt-get install -y kubeadm=${version#v}-1.1
apt-mark hold kubeadm
kubeadm upgrade node
"
