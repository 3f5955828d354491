k='kubectl -n {{param.ns}}'
# A container's log is what it writes to standard output and standard error.
$k get configmap front -o jsonpath='{.data.default\.conf}' | sed '
  s|/tmp/requests.log|/dev/stdout|
  s|\$status|& ${{param.header.variable}}|
  s|location = /healthz {|& access_log off;|' > /tmp/default.conf
$k create configmap front --from-file=/tmp/default.conf --dry-run=client -o yaml | $k replace -f -
# nginx reads its configuration only when it starts or reloads.
$k rollout restart deployment/front
# A variable under env wins over envFrom, and leaves the shared ConfigMap alone.
$k set env deployment/worker LOG_LEVEL={{param.level}}
{{#hard}}
# Both containers need the directory. Without -n +1, tail starts with the last 10 lines.
$k patch deployment archiver -p '
spec:
  template:
    spec:
      volumes: [{name: logs, emptyDir: {}}]
      containers:
      - {name: archiver, volumeMounts: [{name: logs, mountPath: /var/log/archiver}]}
      - name: log
        image: busybox
        command: [tail, -n, "+1", -F, /logs/run.log]
        volumeMounts: [{name: logs, mountPath: /logs}]'
{{/hard}}
