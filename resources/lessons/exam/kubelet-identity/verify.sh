. /opt/orrery/lesson.sh
ns={{param.ns}}
on_node() { timeout 10 ssh node01 "$@"; }
is_node() {
  ready node/node01 && on_node kubectl --kubeconfig /etc/kubernetes/kubelet.conf auth whoami -o json |
    jq -e '.status.userInfo | .username == "system:node:node01" and .groups - ["system:authenticated"] == ["system:nodes"]'
}
signal_runs() {
  ready pod/signal-node01 -n $ns &&
    satisfies pod/signal-node01 '.metadata.annotations."kubernetes.io/config.source" == "file"' -n $ns
}
protected() {
  on_node cat /var/lib/kubelet/config.yaml | yq -o json |
    jq -e '.authentication.anonymous.enabled != true and .authorization.mode != "AlwaysAllow"' &&
    not prints 'anonymous-auth(=true| |$)|AlwaysAllow' on_node cat /etc/default/kubelet /var/lib/kubelet/kubeadm-flags.env
}
{{#hard}}
rotates() {
  is_node && on_node cat /etc/kubernetes/kubelet.conf | yq -o json | jq -e 'all(.users[].user;
    ."client-certificate" == "/var/lib/kubelet/pki/kubelet-client-current.pem" and ."client-certificate-data" == null)'
}
no_tokens() {
  ready node/node01 && satisfies secrets '.items == []' --field-selector type=bootstrap.kubernetes.io/token -n kube-system
}
{{/hard}}
check 'node01 is Ready' ready node/node01
check 'Its kubelet authenticates as the node' is_node
check 'The static pod signal runs' signal_runs
check 'kubectl reads the log of clock' prints 'clock started' kubectl -n $ns logs daemonset/clock --request-timeout=3s
{{#hard}}
check 'kubelet.conf refers to the rotated certificate' rotates
check 'The node is back, and no bootstrap token is left' no_tokens
{{/hard}}
guard 'The Node was not deleted' unchanged node/node01 .metadata.uid
guard 'The kubelet still authenticates and authorizes requests' protected
