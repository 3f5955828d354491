kubectl -n shop set image deployment/storefront app=nginx:1.27-alpine
