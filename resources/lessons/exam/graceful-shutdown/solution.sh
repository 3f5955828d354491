# The grace period starts before the hook, so it must cover both.
grace=$(({{param.pause}} + {{param.drain}} + 5))
kubectl -n {{param.ns}} patch deployment checkout -p '
spec:
  template:
    spec:
      terminationGracePeriodSeconds: '$grace'
      containers:
      - name: checkout
        readinessProbe:
          tcpSocket: null
          exec: {command: [test, -f, {{param.marker}}]}
        lifecycle:
          preStop: {sleep: {seconds: {{param.pause}}}}'
# Only process 1 gets the stop signal, and a shell does not pass it on.
kubectl -n {{param.ns}} patch deployment packer -p '
spec:
  template:
    spec:
      containers:
      - name: packer
{{#hard}}
        lifecycle:
          postStart: {exec: {command: [/scripts/register.sh]}}
        terminationMessagePolicy: FallbackToLogsOnError
{{/hard}}
        command: [/scripts/packer.sh]'
