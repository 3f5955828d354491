echo '    resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]' >> heap.yaml
kubectl replace --force -f heap.yaml
