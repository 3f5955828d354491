yq -i '.authentication.webhook.enabled = false' /var/lib/kubelet/config.yaml
systemctl restart kubelet
