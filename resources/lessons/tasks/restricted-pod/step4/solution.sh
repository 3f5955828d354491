kubectl label namespace payments pod-security.kubernetes.io/enforce=restricted
