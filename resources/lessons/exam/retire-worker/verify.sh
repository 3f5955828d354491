. /opt/orrery/lesson.sh
ns={{param.ns}}
on_old() { timeout 10 ssh node01 "$@"; }
ledger_moved() {
  rolled_out deployment/ledger 2 -n $ns && satisfies pods 'all(.items[]; .spec.nodeName == "node02")' -l app=ledger -n $ns
}
console_moved() {
  ready pod/console -n $ns && satisfies pod/console '.spec | .nodeName == "node02"
    and (.containers[0] | .image == "nginx:1.27" and .env == [{name: "SITE", value: "cellar-4"}])' -n $ns
}
# Moving console takes a deletion in any case, so that alone is no drain.
removed() {
  saying 'node01 is still in the cluster' satisfies nodes 'all(.items[]; .metadata.name != "node01")' &&
    while_drained node01 ' delete nodes node01( |$)' || return
  sed '/ delete nodes node01$/q' /opt/orrery/history | grep -v " delete pods $ns/console " |
    grep -Eq ' pods(/eviction)? [^ ]+ spec.nodeName=node01$' || found 'node01 was removed with pods still on it'
}
was_reset() { happened '^run node01 kubeadm reset' && on_old test ! -e /etc/kubernetes/kubelet.conf; }
{{#hard}}
meter_moved() {
  ready pod/meter-node02 -n $ns && satisfies pod/meter-node02 '.spec.containers[0].command == ["sleep", "864000"]
    and .metadata.annotations."kubernetes.io/config.source" == "file"' -n $ns
}
cleaned() { on_old '! ls /etc/cni/net.d | grep -Eq "\.(conf|conflist|json)$" && ! systemctl is-enabled kubelet'; }
{{/hard}}
check 'ledger has 2 ready replicas on node02' ledger_moved
check 'console runs on node02, as it did before' console_moved
check 'node01 was drained, and then removed' removed
check 'kubeadm has reset the machine' was_reset
{{#hard}}
check 'meter is a static pod on node02' meter_moved
check 'node01 has no CNI configuration, and its kubelet is disabled' cleaned
{{/hard}}
guard 'The pod template of ledger is unchanged' unchanged deployment/ledger .spec.template.spec -n $ns
