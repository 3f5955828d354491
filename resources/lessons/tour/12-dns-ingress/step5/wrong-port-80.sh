kubectl exec client -- wget -qO- -T 2 blog > blog.html
kubectl create ingress blog --class=nginx --rule='blog.example/*=blog:80'
