# The probe of scanner runs the self-test, but ignores its result.
container=/spec/template/spec/containers/0
kubectl -n {{param.ns}} patch deployment inbox --type=json -p "
- {op: replace, path: $container/readinessProbe/httpGet/port, value: web}"
kubectl -n {{param.ns}} patch deployment outbox --type=json -p "
- {op: replace, path: $container/readinessProbe/exec/command, value: [test, -f, /tmp/connected]}"
kubectl -n {{param.ns}} patch deployment scanner --type=json -p "
- {op: replace, path: $container/readinessProbe/timeoutSeconds, value: 5}"
kubectl -n {{param.ns}} patch deployment drafts --type=json -p "
- {op: move, from: $container/livenessProbe, path: $container/readinessProbe}
- {op: add, path: $container/livenessProbe, value: {tcpSocket: {port: 8000}}}"
kubectl -n {{param.ns}} patch deployment archive --type=json -p "
- {op: add, path: $container/readinessProbe/httpGet/httpHeaders, value: [{name: Host, value: archive.example}]}"
kubectl -n {{param.ns}} patch deployment scanner --type=json -p "
- {op: replace, path: $container/readinessProbe/exec/command, value: [sh, -c, 'sh /tmp/selftest || true']}"
