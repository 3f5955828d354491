# The quotes keep the redirection inside the container.
kubectl exec web -- sh -c 'echo hello > /usr/share/nginx/html/hello.txt'
# Nodes can reach pod addresses.
curl -s "$(kubectl get pod web -o jsonpath='{.status.podIP}')/hello.txt"
# This redirection is outside the container, so the file is on the node.
kubectl logs web > /root/web.log
