kubectl label namespace shop reports monitoring pod-security.kubernetes.io/warn=baseline
printf '%s\n' monitoring reports > /root/violations.txt
