# Logs through the image's link to standard output, gives worker its own ConfigMap, and uses a native sidecar.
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
$k create configmap verbose --from-literal=LOG_LEVEL={{param.level}}
$k patch deployment worker -p 'spec: {template: {spec: {containers: [{name: worker, envFrom: [{configMapRef: {name: verbose}}]}]}}}'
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
