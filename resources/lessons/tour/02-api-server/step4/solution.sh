kubectl get --raw /apis/apps/v1/namespaces/default/deployments/web > web.json
