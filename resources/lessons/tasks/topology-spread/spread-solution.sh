kubectl patch deployment web -p '
spec:
  template:
    spec:
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app: web}
        # Counts only this revision. The old pods in zone a would push the new ones out of it.
        matchLabelKeys: [pod-template-hash]'
