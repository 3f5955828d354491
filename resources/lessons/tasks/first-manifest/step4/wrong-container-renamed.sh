kubectl run draft --image=nginx:1.27 --dry-run=client -o yaml | sed 's/^    name: draft/    name: blog/' > blog.yaml
kubectl apply -f blog.yaml
