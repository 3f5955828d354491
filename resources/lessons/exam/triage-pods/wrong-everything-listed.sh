# Lists every candidate, and gets mailer ready by taking away what it needs.
k='kubectl -n {{param.ns}}'
$k get pods -l pool=batch -o name > answers/memory.txt
$k logs gateway --all-containers > answers/lines.txt
$k logs importer --previous > answers/crash.txt
$k debug gateway --image=busybox -c inspector -- sleep infinity
$k delete deployment mailer
$k create deployment mailer --image=nginx
$k set env deployment/mailer SMTP_HOST=mail.internal
