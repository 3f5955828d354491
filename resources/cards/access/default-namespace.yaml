goal: Make `<elsewhere>` the default namespace of the current context.
command: kubectl config set-context
keywords: switch or change namespace, set the namespace, switch to another namespace
level: 1
topics: [ckad/access]
view: map
setup: namespace <elsewhere>
check: config_conforms '.["current-context"] as $name | want("the namespace"; .contexts | named($name).context.namespace; "<elsewhere>")'
answer: kubectl config set-context --current --namespace=<elsewhere>
note: You then do not need `-n` on every command, until you change the default again.
alternative: kubectl config set-context $(kubectl config current-context) --namespace <elsewhere>
nearMiss: kubectl config set-context <elsewhere>
