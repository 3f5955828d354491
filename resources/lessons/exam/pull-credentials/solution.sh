# The field auth is USER:PASSWORD in base64.
login=$(jq -r '.auths["localhost:5001"].auth' ci/config.json | base64 -d)
flags="--docker-server=localhost:5001 --docker-username=${login%:*} --docker-password=${login#*:}"
kubectl -n {{param.ns}} create secret docker-registry {{param.name}} $flags
kubectl -n {{param.ns}} patch deployment viewer -p 'spec: {template: {spec: {imagePullSecrets: [{name: {{param.name}}}]}}}'
kubectl -n {{param.ns}} delete secret thumbs-pull
kubectl -n {{param.ns}} create secret docker-registry thumbs-pull $flags
# A new pod does not wait for the back-off.
kubectl -n {{param.ns}} delete pods -l app=thumbs
# A pod can use only Secrets of its own namespace, and gets its ServiceAccount's list when it is created.
kubectl -n {{param.ns}}-jobs create secret docker-registry {{param.name}} $flags
kubectl -n {{param.ns}}-jobs patch serviceaccount runner -p 'imagePullSecrets: [{name: {{param.name}}}]'
kubectl -n {{param.ns}}-jobs rollout restart deployment indexer
{{#hard}}
kubectl -n {{param.ns}}-jobs patch serviceaccount default --type=merge -p 'imagePullSecrets: [{name: mirror-a}]'
kubectl -n {{param.ns}}-jobs delete secret mirror-b
{{/hard}}
