goal: Make kubectl wait for pod `<name>` to be Ready, and report that the condition is met.
command: kubectl wait
keywords: until ready or complete
level: 2
topics: [ckad/monitoring, ckad/probes]
view: api-server
setup: pod <name>
output:
  has:
    the report that pod <name> meets the condition: lines 'pod/<name> condition met'
  asks:
    about the condition Ready: |-
      ~(?<![a-z])[Rr]eady
answer: kubectl wait pod/<name> --for=condition=Ready
note: It gives up after 30 seconds, unless you set `--timeout`. `--for=delete` waits for a deletion.
alternative: kubectl wait pods --all --for condition=ready --timeout 1m
nearMiss: kubectl wait pod/<name> --for=condition=Running --timeout=2s
