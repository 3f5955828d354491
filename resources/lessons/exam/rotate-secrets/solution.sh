# The type of a Secret cannot change. kubectl refuses a key that does not match the certificate.
kubectl -n {{param.ns}} delete secret portal-tls
kubectl -n {{param.ns}} create secret tls portal-tls --cert=renewal/portal.crt --key=renewal/{{param.key.right}}.key
# Single quotes keep the shell away from the password.
kubectl -n {{param.ns}} create secret generic proxy-login --type=kubernetes.io/basic-auth \
  --from-literal=username=proxy --from-literal=password='{{param.password}}'
kubectl -n {{param.ns}} get secret queue -o jsonpath='{.data.password}' | base64 -d > answers/old.txt
kubectl -n {{param.ns}} patch secret queue -p 'stringData: {password: example-rotated}'
# Variables and subPath mounts are never updated. A whole volume is.
kubectl -n {{param.ns}} rollout restart deployment {{param.reader.env}} refunds
{{#hard}}
# The CronJob statements uses sftp-login, although it has no pod now.
kubectl -n {{param.ns}} delete secret fax-login sms-login
{{/hard}}
