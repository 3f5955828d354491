yq -i '.authentication.anonymous.enabled = false' /var/lib/kubelet/config.yaml
