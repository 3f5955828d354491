. /opt/orrery/lesson.sh
kinds() {
  kubectl wait --for=condition=Established --timeout=0s \
    crd/{issuers,clusterissuers,certificates,certificaterequests}.cert-manager.io
}
running() {
  for name in cert-manager{,-cainjector,-webhook}; do rolled_out deployment/$name 1 -n cert-manager || return; done
}
validates() {
  echo '{"apiVersion": "cert-manager.io/v1", "kind": "Issuer", "metadata": {"name": "empty"}, "spec": {}}' |
    kubectl create --dry-run=server --request-timeout=3s -f - 2>&1
}
check 'The API has its 4 kinds' \
  saying 'Not all of Issuer, ClusterIssuer, Certificate and CertificateRequest are established' kinds
check 'Its 3 Deployments are ready' running
check 'Its webhook rejects an invalid Issuer' saying 'No webhook denied an Issuer with an empty spec' \
  prints 'denied the request' validates
