sed -i '/^    metadata:/a\      annotations:\n        roll: {{ randAlphaNum 8 | quote }}' \
  /root/greeter/templates/deployment.yaml
