kubectl create -f hello.yaml -f site.yaml
