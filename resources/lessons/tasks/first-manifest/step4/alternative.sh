sed s/hello/blog/ hello.yaml > blog.yaml
kubectl create -f blog.yaml
