goal: Add a user `<user>` to your kubeconfig. The user logs in with the token `<value>-<port>`.
command: kubectl config set-credentials
level: 2
topics: [ckad/access, cka/rbac]
view: map
check: config_conforms 'must(.users | named("<user>"); "has no user <user>"), want("the token"; .users | named("<user>").user.token; "<value>-<port>")'
answer: kubectl config set-credentials <user> --token=<value>-<port>
note: This only stores a credential. Kubernetes has no user objects.
alternative: kubectl config set users.<user>.token <value>-<port>
nearMiss: kubectl config set-credentials <user> --username=<user> --password=<value>-<port>
