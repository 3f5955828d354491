sed -i 's/OnFailure/Never/' parse.yaml
kubectl replace --force -f parse.yaml
