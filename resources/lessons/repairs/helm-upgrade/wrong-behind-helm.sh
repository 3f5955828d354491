set -e
helm -n shop rollback storefront 1
kubectl -n shop set image deployment/storefront nginx=nginx:1.29
