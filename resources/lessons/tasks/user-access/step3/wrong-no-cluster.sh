kubectl config set-credentials auditor --client-key=auditor.key --client-certificate=auditor.crt
kubectl config set-context auditor --user=auditor
