kubectl get pods -l tier=batch -o name > /root/busiest.txt
