kubectl -n shop set env deployment/storefront DB_PASSWORD=example-only
