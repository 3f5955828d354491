echo '    resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}, {resourceName: memory, restartPolicy: RestartContainer}]' >> heap.yaml
kubectl replace --force -f heap.yaml
