# --tcp is PORT:TARGETPORT. The selector is app=NAME, which is also the label of the Deployment's pods.
kubectl create service nodeport web --tcp=8080:80 --node-port=30080
