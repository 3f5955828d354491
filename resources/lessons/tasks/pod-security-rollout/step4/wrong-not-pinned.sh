kubectl label namespace shop reports pod-security.kubernetes.io/enforce=baseline
