kubectl patch configmap settings -p '{"data":{"theme":"dark"}}'
