k='kubectl -n {{param.ns}}'
$k top pods -l pool=batch --no-headers | sort -k3 -n | awk '{ name[NR] = $1 }
  END { print "pod/" name["{{param.usage.word}}" == "most" ? NR : 1] }' > answers/memory.txt
for container in auth proxy; do $k logs gateway -c $container --prefix |
  awk '$2 == "{{param.severity}}"'; done > answers/lines.txt
$k logs importer -p --tail=1 > answers/crash.txt
$k debug pod/gateway -c inspector --image=busybox:1.36 --target auth --profile=general -- sleep 3600
$k set serviceaccount deployment/mailer mailer
$k get deployment mailer -o yaml | sed 's/smtp_host/smtp-host/' | yq 'del(.spec.template.spec.containers[0].command)' |
  $k replace -f -
