kubectl create service nodeport web --tcp=8080:8080 --node-port=30080
