until kubectl top pods | grep -q search; do sleep 15; done
kubectl top pods --sort-by=cpu --no-headers | awk 'NR == 1 {print $1}' > /root/busiest.txt
