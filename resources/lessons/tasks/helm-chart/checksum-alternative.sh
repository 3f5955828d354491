# The ConfigMap's name depends on its contents.
cd /root/greeter/templates
suffix='-{{ .Values.message | default "Hello" | sha256sum | trunc 8 }}'
sed -i "/^  name:/s/\$/$suffix/" configmap.yaml
sed -i "/configMapRef:/{n;s/\$/$suffix/}" deployment.yaml
