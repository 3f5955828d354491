. /opt/orrery/lesson.sh
on_node() { timeout 10 ssh node01 "$@"; }
names_runtime() {
  prints '[Cc]ontainer[Dd]' on_node cat /root/runtime.txt &&
    prints "$(cat /opt/orrery/runtime-version)" on_node cat /root/runtime.txt
}
own_subnet() {
  local other
  other=$(field node/controlplane .spec.podCIDR) &&
    saying "Its CNI configuration has $other, the subnet of controlplane" not prints "$other" on_node 'cat /etc/cni/*/*.conflist'
}
check 'crictl reaches the runtime on node01' on_node crictl ps
check 'runtime.txt has the name and version of the runtime' names_runtime
check 'node01 is Ready' ready node/node01
check 'The pod of display is ready' rolled_out deployment/display 1 -n {{param.ns}}
{{#hard}}
check 'It answers on host port {{param.port}}' saying 'nginx does not answer there' \
  prints nginx curl -s -m 2 http://192.168.64.11:{{param.port}}
{{/hard}}
guard 'The Deployment is unchanged' unchanged deployment/display .spec.template.spec -n {{param.ns}}
guard 'node01 keeps its own pod subnet' own_subnet
