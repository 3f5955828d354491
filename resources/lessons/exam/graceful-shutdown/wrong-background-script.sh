# The shell is still process 1.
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
kubectl -n {{param.ns}} patch deployment packer -p '
spec:
  template:
    spec:
      containers:
      - name: packer
        lifecycle:
          postStart: {exec: {command: [/scripts/register.sh]}}
        terminationMessagePolicy: FallbackToLogsOnError
        command: [sh, -c, "/scripts/packer.sh & wait"]'
