yq -i '.authorization.mode = "webhook"' /var/lib/kubelet/config.yaml
systemctl restart kubelet || true
