yq -i '.authentication.anonymous.enabled = false | .authorization.mode = "Webhook" | .readOnlyPort = 0' /var/lib/kubelet/config.yaml
systemctl restart kubelet
