for node in controlplane node01; do echo $node; ssh $node curl -sSI -m 2 10.96.0.80 | head -n 1; done
orrery-debug step kube-proxy/controlplane
