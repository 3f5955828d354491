set -e
openssl req -x509 -key auditor.key -subj /CN=auditor -out auditor.crt
kubectl config set-credentials auditor --client-key=/root/auditor.key --client-certificate=/root/auditor.crt
kubectl config set-context auditor --cluster="$(kubectl config get-clusters | tail -1)" --user=auditor
