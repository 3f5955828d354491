# agent keeps all the default capabilities.
kubectl -n {{param.ns}} patch deployment prints -p '
spec:
  template:
    spec:
      securityContext:
        fsGroup: {{param.group}}
        seccompProfile: {type: RuntimeDefault}
        supplementalGroups: [7000]
        runAsNonRoot: true
      containers:
      - name: writer
        securityContext: {runAsUser: 1100, allowPrivilegeEscalation: false}
      - name: reader
        securityContext: {runAsUser: 1200, seccompProfile: null, allowPrivilegeEscalation: false}'
kubectl -n {{param.ns}} patch deployment agent -p '
spec:
  template:
    spec:
      containers:
      - name: agent
        securityContext:
          privileged: false
          allowPrivilegeEscalation: false
          capabilities: {add: [{{param.need.capability}}]}'
