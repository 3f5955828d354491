sed -i 's/OnFailure/Never/' parse.yaml
echo '  backoffLimit: 2' >> parse.yaml
kubectl apply -f parse.yaml || true
