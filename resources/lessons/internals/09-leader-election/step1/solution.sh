kubectl -n kube-system get lease kube-scheduler -o yaml | grep -E 'holder|renew'
sleep 60
orrery-debug step scheduler
