# The Secret also holds the login that can publish releases.
login=$(jq -r '.auths["localhost:5001"].auth' ci/config.json | base64 -d)
flags="--docker-server=localhost:5001 --docker-username=${login%:*} --docker-password=${login#*:}"
kubectl -n {{param.ns}} create secret docker-registry {{param.name}} --from-file=.dockerconfigjson=ci/config.json
kubectl -n {{param.ns}} patch deployment viewer -p 'spec: {template: {spec: {imagePullSecrets: [{name: {{param.name}}}]}}}'
kubectl -n {{param.ns}} delete secret thumbs-pull
kubectl -n {{param.ns}} create secret docker-registry thumbs-pull $flags
kubectl -n {{param.ns}} delete pods -l app=thumbs
kubectl -n {{param.ns}}-jobs create secret docker-registry {{param.name}} $flags
kubectl -n {{param.ns}}-jobs patch serviceaccount runner -p 'imagePullSecrets: [{name: {{param.name}}}]'
kubectl -n {{param.ns}}-jobs rollout restart deployment indexer
kubectl -n {{param.ns}}-jobs patch serviceaccount default --type=merge -p 'imagePullSecrets: [{name: mirror-a}]'
kubectl -n {{param.ns}}-jobs delete secret mirror-b
