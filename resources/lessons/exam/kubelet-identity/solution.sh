# {{param.credential.cause}}. With a bootstrap token, it requests a new one.
token=$(kubeadm token create --ttl 15m)
kubeadm kubeconfig user --client-name bootstrap --token $token | ssh node01 'cat > /etc/kubernetes/bootstrap-kubelet.conf'
ssh node01 bash <<'EOF'
# The kubelet runs no static pods without this path.
echo 'staticPodPath: /etc/kubernetes/manifests' >> /var/lib/kubelet/config.yaml
# This CA verifies the API server when it asks for logs.
sed -i 's|clientCAFile: .*|clientCAFile: /etc/kubernetes/pki/ca.crt|' /var/lib/kubelet/config.yaml
systemctl restart kubelet
EOF
kubectl wait --for=condition=Ready node/node01 --timeout=120s
{{#hard}}
kubeadm token delete $token
{{/hard}}
