kubectl delete pod green
for n in $(seq 12); do curl -so /dev/null -m 1 -w '%{http_code} ' 10.96.0.80; done; echo
orrery-debug step kube-proxy/controlplane
