yq -i '.rules = [{"level": "Metadata", "resources": [{"resources": ["secrets"]}]}, {"level": "None"}]' /etc/kubernetes/pki/audit.yaml
