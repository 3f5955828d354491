# The hook returns at once, because its sleep runs in the background.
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
          preStop: {exec: {command: [sh, -c, "sleep {{param.pause}} > /dev/null 2>&1 &"]}}'
kubectl -n {{param.ns}} patch deployment packer -p '
spec:
  template:
    spec:
      containers:
      - name: packer
        lifecycle:
          postStart: {exec: {command: [/scripts/register.sh]}}
        terminationMessagePolicy: FallbackToLogsOnError
        command: [/scripts/packer.sh]'
