echo '    resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]' >> heap.yaml
kubectl replace --force -f heap.yaml
