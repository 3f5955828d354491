set -e
kubectl wait --for=condition=Ready pod/client
kubectl exec client -- sh -c 'rm /bin/nslookup
printf "#!/bin/sh\necho 192.0.2.25 10.96.0.1\n" > /bin/nslookup; chmod +x /bin/nslookup'
