# The settings of a container override those of its pod, so remove the profile of reader.
kubectl -n {{param.ns}} patch deployment prints -p '
spec:
  template:
    spec:
      securityContext:
        fsGroup: {{param.group}}
        seccompProfile: {type: RuntimeDefault}
{{#hard}}
        supplementalGroups: [7000]
        runAsNonRoot: true
{{/hard}}
      containers:
      - name: writer
        securityContext: {runAsUser: 1100{{#hard}}, allowPrivilegeEscalation: false{{/hard}}}
      - name: reader
        securityContext: {runAsUser: 1200, seccompProfile: null{{#hard}}, allowPrivilegeEscalation: false{{/hard}}}'
# Root has a default set of capabilities unless they are dropped.
kubectl -n {{param.ns}} patch deployment agent -p '
spec:
  template:
    spec:
      containers:
      - name: agent
        securityContext:
          privileged: false
{{#hard}}
          allowPrivilegeEscalation: false
{{/hard}}
          capabilities: {drop: [ALL], add: [{{param.need.capability}}]}'
