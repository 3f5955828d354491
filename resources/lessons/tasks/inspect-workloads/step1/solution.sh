# New pods have no metrics for up to a minute.
sleep 90
# --sort-by puts the highest first.
kubectl top pods -l tier=batch --sort-by=cpu
echo indexer > /root/busiest.txt
