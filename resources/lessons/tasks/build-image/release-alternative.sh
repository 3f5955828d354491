set -e
mkdir /root/patch
printf '%s\n' 'FROM localhost:5000/site:1.0' "RUN sed -i 's/Opening soon/Now open/' /usr/share/nginx/html/index.html" \
  > /root/patch/Dockerfile
podman build -t site:1.1 /root/patch
podman tag site:1.1 localhost:5000/site:1.1
podman push --tls-verify=false localhost:5000/site:1.1
kubectl patch deployment site --type=json \
  -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/image", "value": "localhost:5000/site:1.1"}]'
