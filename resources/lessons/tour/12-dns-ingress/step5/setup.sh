set -e
. /opt/orrery/lesson.sh
# The learner may have skipped these.
kubectl -n kube-system scale deployment coredns --replicas=2
kubectl get namespace ingress-nginx || kubectl apply -f ingress-nginx.yaml
kubectl -n ingress-nginx rollout status deployment/ingress-nginx-controller
kubectl get ingress web || kubectl create ingress web --class=nginx --rule='shop.example/*=web:80'
kubectl create deployment blog --image=httpd
kubectl expose deployment blog --port=8080 --target-port=80
kubectl rollout status deployment/blog
# A Ready pod is reached only once it listens and kube-proxy has its rule.
sleep 3
