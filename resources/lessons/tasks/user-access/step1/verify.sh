. /opt/orrery/lesson.sh
check 'CSR auditor asks for a client certificate' conforms csr/auditor '
  "A CSR cannot change, so run kubectl delete csr auditor and apply the corrected file" as $redo
  | must(.spec.signerName == "kubernetes.io/kube-apiserver-client"; "has the `signerName` \(.spec.signerName). \($redo)"),
    must(.spec.usages - ["digital signature", "key encipherment"] == ["client auth"]; "has the usages \(.spec.usages | shown). \($redo)")'
