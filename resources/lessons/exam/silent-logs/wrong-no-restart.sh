# Changes the ConfigMap, but nginx keeps its old configuration.
k='kubectl -n {{param.ns}}'
$k get configmap front -o jsonpath='{.data.default\.conf}' | sed '
  s|/tmp/requests.log|/dev/stdout|
  s|\$status|& ${{param.header.variable}}|
  s|location = /healthz {|& access_log off;|' > /tmp/default.conf
$k create configmap front --from-file=/tmp/default.conf --dry-run=client -o yaml | $k replace -f -
$k set env deployment/worker LOG_LEVEL={{param.level}}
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
