# Add the capacity first, or one pod would get all the traffic.
kubectl scale deployment green --replicas=3
kubectl rollout status deployment/green
# One change to the selector switches, and one switches back.
kubectl set selector service shop app=shop,track=green
