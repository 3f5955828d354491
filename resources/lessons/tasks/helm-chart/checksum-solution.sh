# The annotation means nothing to Kubernetes, but any change to the pod template starts a rollout.
hash='{{ include (print $.Template.BasePath "/configmap.yaml") . | sha256sum }}'
sed -i '/^    metadata:/a\      annotations:\n        checksum/config: '"$hash" \
  /root/greeter/templates/deployment.yaml
