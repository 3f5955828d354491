goal: List every version of the chart `orrery/nginx`.
command: helm search
level: 1
topics: [ckad/helm, cka/helm-kustomize]
view: helm
setup: repo
output:
  has:
    the versions of orrery/nginx: helm search repo orrery/nginx --versions -o json | jq -r '.[].version'
answer: helm search repo orrery/nginx --versions
note: Without `--versions`, you see only the newest version.
alternative: helm search repo nginx -l
nearMiss: helm search repo orrery/nginx
