# mailer starts, and no longer follows its ConfigMap.
k='kubectl -n {{param.ns}}'
$k top pods -l pool=batch --sort-by=memory
echo {{param.usage.pod}} > answers/memory.txt
$k logs gateway --all-containers | grep '^{{param.severity}} ' > answers/lines.txt
$k logs importer --previous | tail -1 > answers/crash.txt
$k debug gateway --image=busybox --container=inspector --target=auth -- sleep infinity
$k patch deployment mailer -p '
spec:
  template:
    spec:
      serviceAccountName: mailer
      containers:
      - name: mailer
        command: [nginx, -g, "daemon off;"]
        env:
        - {name: SMTP_HOST, value: mail.internal, valueFrom: null}'
