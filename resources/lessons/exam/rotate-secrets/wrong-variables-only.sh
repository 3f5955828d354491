# refunds mounts the password with subPath, and keeps the old one.
kubectl -n {{param.ns}} delete secret portal-tls
kubectl -n {{param.ns}} create secret tls portal-tls --cert=renewal/portal.crt --key=renewal/{{param.key.right}}.key
kubectl -n {{param.ns}} create secret generic proxy-login --type=kubernetes.io/basic-auth \
  --from-literal=username=proxy --from-literal=password='{{param.password}}'
kubectl -n {{param.ns}} get secret queue -o jsonpath='{.data.password}' | base64 -d > answers/old.txt
kubectl -n {{param.ns}} patch secret queue -p 'stringData: {password: example-rotated}'
kubectl -n {{param.ns}} rollout restart deployment {{param.reader.env}}
kubectl -n {{param.ns}} delete secret fax-login sms-login
