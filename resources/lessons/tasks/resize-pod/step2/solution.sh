echo '    resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]' >> heap.yaml
kubectl replace --force -f heap.yaml
kubectl wait --for=condition=Ready pod/heap
kubectl patch pod heap --subresource=resize -p 'spec: {containers: [{name: main, resources: {limits: {memory: 128Mi}}}]}'
