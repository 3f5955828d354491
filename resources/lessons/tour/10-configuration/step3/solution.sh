kubectl -n shop apply -f pod.yaml
