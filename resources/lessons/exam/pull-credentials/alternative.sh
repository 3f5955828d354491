jq 'del(.auths["releases.example"])' ci/config.json > one.json
secret() {
  kubectl -n $1 create secret generic $2 --type=kubernetes.io/dockerconfigjson \
    --from-file=.dockerconfigjson=one.json --dry-run=client -o yaml | kubectl apply -f -
}
kubectl -n {{param.ns}} create secret generic {{param.name}} --type=kubernetes.io/dockercfg \
  --from-literal=.dockercfg="$(jq -c .auths one.json)"
secret {{param.ns}} thumbs-pull
secret {{param.ns}}-jobs runner-pull
kubectl -n {{param.ns}} patch serviceaccount default -p '{"imagePullSecrets": [{"name": "{{param.name}}"}]}'
kubectl -n {{param.ns}} delete pods --all
kubectl -n {{param.ns}}-jobs patch serviceaccount runner -p '{"imagePullSecrets": [{"name": "runner-pull"}]}'
kubectl -n {{param.ns}}-jobs delete pods --all
kubectl -n {{param.ns}}-jobs patch serviceaccount default --type=json -p '[{"op": "remove", "path": "/imagePullSecrets/1"}]'
kubectl -n {{param.ns}}-jobs delete secret mirror-b
