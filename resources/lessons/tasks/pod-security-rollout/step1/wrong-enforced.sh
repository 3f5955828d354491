kubectl label namespace shop reports monitoring pod-security.kubernetes.io/{warn,audit,enforce}=baseline
printf '%s\n' monitoring reports > /root/violations.txt
