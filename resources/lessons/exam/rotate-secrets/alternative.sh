for key in renewal/*.key; do
  kubectl -n {{param.ns}} create secret tls portal-tls --cert=renewal/portal.crt --key=$key \
    --dry-run=client -o yaml > tls.yaml &&
    kubectl replace --force -f tls.yaml
done
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: v1
kind: Secret
metadata: {name: proxy-login}
type: kubernetes.io/basic-auth
stringData: {username: proxy, password: '{{param.password}}'}
EOF
kubectl -n {{param.ns}} exec deployment/{{param.reader.env}} -- printenv QUEUE_password > answers/old.txt
kubectl -n {{param.ns}} get secret/queue -o json |
  jq '.data.password = ("example-rotated" | @base64)' |
  kubectl replace -f -
kubectl -n {{param.ns}} delete pods -l 'app in ({{param.reader.env}}, refunds)'
kubectl -n {{param.ns}} delete secret/sms-login secret/fax-login
