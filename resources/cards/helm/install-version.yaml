goal: Install version 1.0.0 of `orrery/nginx` as the release `<name>` in the new namespace `<elsewhere>`.
command: helm install
level: 2
topics: [ckad/helm, cka/helm-kustomize]
view: helm
setup: repo
check: release_conforms <name> 'want(.status; "deployed"), want(.chart; "nginx-1.0.0")' -n <elsewhere>
answer: helm install <name> orrery/nginx --version 1.0.0 -n <elsewhere> --create-namespace
note: |-
  `--version` is the chart's version, and not the version of the application in it.
alternative: kubectl create ns <elsewhere> && helm -n <elsewhere> install <name> orrery/nginx --version=1.0.0
nearMiss: helm install <name> orrery/nginx -n <elsewhere> --create-namespace
