# New pods have no metrics for up to a minute.
until kubectl top pods -l tier=batch | grep -q mailer; do sleep 15; done
# --sort-by puts the highest first.
kubectl top pods -l tier=batch --sort-by=cpu --no-headers | awk 'NR == 1 {print $1}' > /root/busiest.txt
