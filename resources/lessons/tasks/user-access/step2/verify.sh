. /opt/orrery/lesson.sh
saved() {
  if [ ! -s /root/auditor.crt ]; then
    conforms csr/auditor 'must(all(.status.conditions[]?; .type == "Approved"); "was refused. Delete it, and apply csr.yaml again"),
      must(.status.certificate; "has no `status.certificate` yet. It needs your approval")' || return
    found 'The certificate is issued, but `/root/auditor.crt` is missing or empty. Save it now'
    return
  fi
  grep -q 'BEGIN CERTIFICATE-' /root/auditor.crt ||
    found '`auditor.crt` has no line BEGIN CERTIFICATE. Save `status.certificate` again, through base64 -d' || return
  openssl verify -CAfile /etc/kubernetes/pki/ca.crt /root/auditor.crt || found "The cluster's CA did not sign \`auditor.crt\`. Save the certificate of the CSR"
}
check "auditor.crt holds a certificate from the cluster's CA" saved
