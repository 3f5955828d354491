for n in 2 5 3; do kubectl scale deployment web --replicas=$n; done
