# The context holds the administrator's credentials.
set -e
kubectl config view --raw -o json | jq '.users += [.users[0] | .name = "auditor" | .user.as = "auditor"]' > config
mv config ~/.kube/config
kubectl config set-context auditor --cluster="$(kubectl config get-clusters | tail -1)" --user=auditor
kubectl --context auditor auth whoami
