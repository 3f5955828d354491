kubectl run draft --image=nginx:1.27 --dry-run=client -o yaml > blog.yaml
# sed makes the same change as you would in nano: draft becomes blog.
sed -i s/draft/blog/ blog.yaml
kubectl apply -f blog.yaml
