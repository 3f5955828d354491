goal: Apply all manifests in the folder `<name>`, including the manifests in its subfolders.
command: kubectl apply
keywords: several YAML files
level: 2
topics: [ckad/workloads]
view: api-server
setup: |
  mkdir -p <name>/config
  manifest <name>/deployment.yaml create deployment <name> --image=<image>
  manifest <name>/config/settings.yaml create configmap <other>
check: |
  conforms deployment/<name> 'want(main.image; "<image>")'
  conforms configmap/<other> empty
answer: kubectl apply -R -f <name>
note: Without `-R`, kubectl silently skips subfolders.
alternative: kubectl apply -f <name> -f <name>/config
nearMiss: kubectl apply -f <name>
