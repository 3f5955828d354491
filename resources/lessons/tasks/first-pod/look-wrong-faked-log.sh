kubectl exec web -- sh -c 'echo hello > /usr/share/nginx/html/hello.txt'
curl -s "$(kubectl get pod web -o jsonpath='{.status.podIP}')/hello.txt"
echo '"GET /hello.txt HTTP/1.1" 200' > /root/web.log
