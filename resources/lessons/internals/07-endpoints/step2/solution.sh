# This call fails, because the node has no rule yet.
ssh controlplane curl -sSI -m 2 10.96.0.80
ssh node01 curl -sSI -m 2 10.96.0.80
orrery-debug step kube-proxy/controlplane
