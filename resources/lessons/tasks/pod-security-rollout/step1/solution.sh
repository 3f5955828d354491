kubectl label namespace shop reports monitoring pod-security.kubernetes.io/warn=baseline
kubectl label namespace shop reports monitoring pod-security.kubernetes.io/audit=baseline
