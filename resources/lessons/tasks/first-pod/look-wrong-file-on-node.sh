mkdir -p /usr/share/nginx/html
kubectl exec web -- echo hello > /usr/share/nginx/html/hello.txt
curl -s "$(kubectl get pod web -o jsonpath='{.status.podIP}')/hello.txt"
kubectl logs web > /root/web.log
