k='kubectl -n {{param.ns}}'
# The list has the largest first.
$k top pods -l pool=batch --sort-by=memory
echo {{param.usage.pod}} > answers/memory.txt
# Anchor the pattern: one INFO line mentions the other levels.
$k logs gateway --all-containers | grep '^{{param.severity}} ' > answers/lines.txt
# --previous shows the run before the restart.
$k logs importer --previous | tail -1 > answers/crash.txt
# --target joins the process namespace of that container.
$k debug gateway --image=busybox --container=inspector --target=auth -- sleep infinity
{{#hard}}
# The ServiceAccount and the key must exist, and the command was misspelt.
$k patch deployment mailer -p '
spec:
  template:
    spec:
      serviceAccountName: mailer
      containers:
      - name: mailer
        command: [nginx, -g, "daemon off;"]
        env:
        - {name: SMTP_HOST, valueFrom: {configMapKeyRef: {key: smtp-host}}}'
{{/hard}}
