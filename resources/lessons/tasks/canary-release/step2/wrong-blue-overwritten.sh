# Nothing is left to switch back to.
kubectl scale deployment green --replicas=3
kubectl set selector service shop app=shop,track=green
kubectl set image deployment/blue web=httpd
