kubectl exec client -- wget -qO- -T 2 blog:8080 > blog.html
kubectl create ingress blog --class=nginx --rule='blog.example/*=blog:8080'
