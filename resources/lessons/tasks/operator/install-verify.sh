. /opt/orrery/operator.sh
kinds() {
  local name
  for name in {issuers,clusterissuers,certificates,certificaterequests}.cert-manager.io; do
    kubectl wait --for=condition=Established --timeout=0s "crd/$name" ||
      found "The API does not have CRD \`$name\` yet. Apply the folder \`cert-manager\`" || return
  done
}
running() {
  local name
  for name in cert-manager{,-cainjector,-webhook}; do
    kubectl get "deployment/$name" -n cert-manager ||
      found "There is no Deployment \`$name\` yet. It is in \`cert-manager/operator.yaml\`" || return
    rolled_out "deployment/$name" 1 -n cert-manager || return
  done
}
validates() {
  kubectl get validatingwebhookconfiguration/cert-manager-webhook ||
    found 'There is no ValidatingWebhookConfiguration `cert-manager-webhook` yet. It is in `cert-manager/operator.yaml`' || return
  echo '{"apiVersion": "cert-manager.io/v1", "kind": "Issuer", "metadata": {"name": "empty"}, "spec": {}}' |
    kubectl create --dry-run=server --request-timeout=3s -f - 2>&1 | grep -q 'denied the request' ||
    found 'Webhook `cert-manager-webhook` does not answer yet. It needs the CRDs, and a few seconds after its pod is ready'
}
check 'The API has its 4 kinds' kinds
check 'Its 3 Deployments are ready' running
check 'Its webhook rejects an invalid Issuer' validates
