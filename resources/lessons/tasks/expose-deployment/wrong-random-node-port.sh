kubectl expose deployment web --type=NodePort --port=8080 --target-port=80
