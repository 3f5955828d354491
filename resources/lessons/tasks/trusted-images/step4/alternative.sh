digest=$(kubectl -n shop get pods -o jsonpath='{..imageID}' | grep -o 'sha256:[0-9a-f]*' | head -n 1)
kubectl -n shop set image deployment/api "*=registry.example/shop/api:1.0@$digest"
