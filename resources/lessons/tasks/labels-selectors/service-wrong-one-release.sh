kubectl expose "$(kubectl get replicasets -o name)" --name=shop --port=80
