# A context pairs credentials with a cluster.
kubectl config set-credentials auditor --client-key=/root/auditor.key --client-certificate=/root/auditor.crt
cluster=$(kubectl config view --minify -o 'jsonpath={.clusters[0].name}')
kubectl config set-context auditor --cluster="$cluster" --user=auditor
kubectl --context auditor auth whoami
