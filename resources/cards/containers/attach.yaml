goal: The main process of pod `<name>` reads its standard input. Send it the line `<value>`.
command: kubectl attach
level: 3
topics: [ckad/debugging]
view: map
setup: |-
  script_pod <name> 'while read -r line; do echo "got $line"; done' --overrides='[{"op": "add", "path": "/spec/containers/0/stdin", "value": true}]' --override-type=json
check: kubectl logs <name> | grep -qx 'got <value>' || found 'The process has not read the line <value>'
answer: kubectl attach <name> -i
keys: "<value>\r\x04\x03"
note: Then type the line. `attach` joins the running process, while `exec` starts a new process.
alternative: echo <value> | timeout 3 kubectl attach -i pod/<name>
nearMiss: echo <value> | kubectl exec -i <name> -- cat
