# sed makes the same change as you would in the Editor: 1.26 becomes 1.27.
sed -i s/1.26/1.27/ hello.yaml
kubectl apply -f hello.yaml
