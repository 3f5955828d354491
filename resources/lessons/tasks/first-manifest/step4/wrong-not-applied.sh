kubectl run blog --image=nginx:1.27 --dry-run=client -o yaml > blog.yaml
