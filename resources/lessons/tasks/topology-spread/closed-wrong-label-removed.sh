kubectl label node node04 topology.kubernetes.io/zone-
