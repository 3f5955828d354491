echo hello > /tmp/hello.txt
kubectl cp /tmp/hello.txt web:/usr/share/nginx/html/hello.txt
wget -qO- "http://$(kubectl get pod web -o wide --no-headers | awk '{print $6}')/hello.txt"
kubectl logs pod/web --tail=5 | tee /root/web.log
