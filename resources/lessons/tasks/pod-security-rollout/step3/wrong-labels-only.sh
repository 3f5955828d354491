kubectl label namespace shop reports pod-security.kubernetes.io/enforce=baseline pod-security.kubernetes.io/enforce-version=v1.35
