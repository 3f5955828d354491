# Ignores the label, the second container and the restart, and debugs a copy of the pod.
k='kubectl -n {{param.ns}}'
$k top pods --sort-by=memory --no-headers | head -1 | cut -d' ' -f1 > answers/memory.txt
$k logs gateway -c proxy | grep {{param.severity}} > answers/lines.txt
$k logs importer | tail -1 > answers/crash.txt
$k debug gateway --copy-to=gateway-debug --image=busybox -c inspector --share-processes -- sleep infinity
