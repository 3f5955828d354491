kubectl create deploy extra --image=nginx:1.27 --namespace=sandbox --dry-run=client -o yaml | kubectl apply -f -
