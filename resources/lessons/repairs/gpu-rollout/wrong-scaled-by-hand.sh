kubectl -n shop scale deployment recommender --replicas=0
sleep 5
kubectl -n shop scale deployment recommender --replicas=2
