kubectl apply -f grant.yaml
curl -i http://maps.example
