kubectl get pod render -o yaml | sed 's/cpu: 100m/cpu: "0.2"/' | kubectl replace --subresource=resize -f -
