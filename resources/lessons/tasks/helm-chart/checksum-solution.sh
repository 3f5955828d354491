# The annotation means nothing to Kubernetes, but any change to the pod template starts a rollout.
sed -i '/^    metadata:/a\      annotations:\n        checksum/config: {{ include (print $.Template.BasePath "/configmap.yaml") . | sha256sum }}' \
  /root/greeter/templates/deployment.yaml
