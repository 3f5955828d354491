echo '    resizePolicy: [{resourceName: memory, restartPolicy: NotRequired}]' >> heap.yaml
kubectl replace --force -f heap.yaml
