goal: Make a copy `<other>` of the pod `<name>`, whose container `<name>` runs `sleep 3600` instead.
command: kubectl debug
level: 3
topics: [ckad/debugging]
view: runtime
setup: pod <name> --env=BUILD=<secret>
check: conforms pod/<other> '.spec | container("<name>") | must(.command + .args | length > 0; "runs the command of its image"), executes("sleep 3600"), must(any(.env[]?; .value == "<secret>"); "lacks the variables of the original")'
answer: kubectl debug <name> --copy-to=<other> -c <name> -- sleep 3600
note: The copy has no labels, so no Service selects it.
alternative: kubectl debug pod/<name> --copy-to <other> --container <name> -- sh -c 'sleep 3600'
nearMiss: kubectl debug <name> --copy-to=<other> --image=busybox:1.37 -- sleep 3600
