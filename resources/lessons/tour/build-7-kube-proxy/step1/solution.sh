kubectl expose deployment web --port=80 --cluster-ip=10.96.0.80
ssh node01 curl -sS -m 2 10.96.0.80
kubectl describe service web
