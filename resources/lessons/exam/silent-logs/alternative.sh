# Logs through the image's link to standard output, gives mailer its own ConfigMap, and uses a native sidecar.
k='kubectl -n {{param.ns}}'
$k delete configmap front
$k create configmap front --from-literal=default.conf='log_format traced "${{param.header.variable}} $request";
server {
  listen 80;
  access_log off;
  location / { access_log /var/log/nginx/access.log traced; return 200 "front\n"; }
  location = /healthz { return 200 "ok\n"; }
}'
$k delete pods -l app=front
$k create configmap quiet --from-literal=LOG_LEVEL=warn
$k set env deployment/mailer --from=configmap/quiet
$k patch configmap logging -p 'data: {LOG_LEVEL: {{param.level}}}'
$k rollout restart deployment/worker
$k patch deployment archiver -p '
spec:
  template:
    spec:
      volumes: [{name: shared, emptyDir: {}}]
      containers: [{name: archiver, volumeMounts: [{name: shared, mountPath: /var/log/archiver}]}]
      initContainers:
      - name: log
        image: busybox
        restartPolicy: Always
        command: [sh, -c, "touch /shared/run.log; tail -n +1 -f /shared/run.log"]
        volumeMounts: [{name: shared, mountPath: /shared}]'
