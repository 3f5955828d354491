kubectl get pod heap -o yaml | sed 's/memory: 64Mi/memory: 128Mi/' | kubectl replace --subresource=resize -f -
