kubectl apply -f hello.yaml
cat site.yaml
# The pod gets the name in the file, which is not the name of the file.
kubectl apply -f site.yaml
