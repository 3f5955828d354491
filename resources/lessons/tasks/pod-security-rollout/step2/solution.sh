# A dry run of enforce tests the running pods, and warns about each that fails.
kubectl label namespace shop reports monitoring pod-security.kubernetes.io/enforce=baseline --dry-run=server
printf '%s\n' monitoring reports > /root/violations.txt
