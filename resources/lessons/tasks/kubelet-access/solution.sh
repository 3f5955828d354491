yq -i '.authentication.anonymous.enabled = false | .authorization.mode = "Webhook"' /var/lib/kubelet/config.yaml
# The port comes from a flag, which would override the file.
sed -i 's/--read-only-port=10255//' /etc/default/kubelet
systemctl restart kubelet
