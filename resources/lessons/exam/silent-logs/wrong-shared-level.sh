# Changes the shared ConfigMap, which mailer reads at its next start.
k='kubectl -n {{param.ns}}'
$k get configmap front -o jsonpath='{.data.default\.conf}' | sed '
  s|/tmp/requests.log|/dev/stdout|
  s|\$status|& ${{param.header.variable}}|
  s|location = /healthz {|& access_log off;|' > /tmp/default.conf
$k create configmap front --from-file=/tmp/default.conf --dry-run=client -o yaml | $k replace -f -
$k rollout restart deployment/front
$k patch configmap logging -p 'data: {LOG_LEVEL: {{param.level}}}'
$k rollout restart deployment/worker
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
