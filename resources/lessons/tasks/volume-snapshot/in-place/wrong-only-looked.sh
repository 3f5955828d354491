kubectl get pvc notes > result.txt
