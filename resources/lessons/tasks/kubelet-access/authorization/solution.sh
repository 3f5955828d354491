yq -i '.authorization.mode = "Webhook"' /var/lib/kubelet/config.yaml
systemctl restart kubelet
