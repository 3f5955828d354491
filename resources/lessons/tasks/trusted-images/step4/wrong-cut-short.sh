kubectl -n shop set image deployment/api "api=registry.example/shop/api@$(head -c 40 /opt/orrery/digest)"
