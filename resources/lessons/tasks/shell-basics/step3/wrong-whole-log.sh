kubectl logs orders > errors.txt
