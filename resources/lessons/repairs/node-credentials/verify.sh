. /opt/orrery/lesson.sh
as_node() { kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout=2s "$@" 2>&1; }
up() { kubectl get --raw /readyz --request-timeout=2s || found 'The API server does not answer'; }
refused() { up && { [[ $(as_node "$@") == *orbidden* ]] || found "The API server allows it with the kubelet's credentials"; }; }
works() {
  up || return
  as_node get secret web || found 'It cannot read the Secret of its pod web' || return
  kubectl auth can-i create certificatesigningrequests --subresource=selfnodeclient \
    --as system:node:controlplane --as-group system:nodes || found 'Its next certificate would not be approved' || return
  ready node/controlplane
}
check 'The node cannot read signing-key' refused -n vault get secret signing-key
# The Node authorizer lists no rules, so these come from RBAC, and apply whichever pods the node runs.
no_other_objects() {
  up && { ! as_node auth can-i --list -n vault | grep -E '^(\*|secrets|configmaps|pods|serviceaccounts)[ ./]' ||
    found "The kubelet's credentials reach objects that have nothing to do with its pods"; }
}
check 'The node has access only to what its pods need' no_other_objects
check 'The node cannot give itself the label' \
  refused label node controlplane node-restriction.kubernetes.io/orrery-check=true --dry-run=server
check 'The kubelet can do its work' works
