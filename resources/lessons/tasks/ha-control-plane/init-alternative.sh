set -e
cat > /root/kubeadm.yaml <<'EOF'
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
controlPlaneEndpoint: 192.168.64.5:6443
networking: {podSubnet: 10.244.0.0/16}
EOF
kubeadm init --config /root/kubeadm.yaml
