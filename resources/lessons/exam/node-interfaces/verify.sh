. /opt/orrery/lesson.sh
on_node() { timeout 10 ssh node01 "$@"; }
names_runtime() {
  prints containerd on_node cat /root/runtime.txt && on_node cat /root/runtime.txt | grep -F "$(cat /opt/orrery/runtime-version)"
}
check 'crictl reaches the runtime on node01' on_node crictl ps
check 'runtime.txt has the name and version of the runtime' names_runtime
check 'node01 is Ready' ready node/node01
check 'The pod of display is ready' rolled_out deployment/display 1 -n {{param.ns}}
{{#hard}}
check 'It answers on host port {{param.port}}' prints nginx curl -s -m 2 http://192.168.64.11:{{param.port}}
{{/hard}}
guard 'The Deployment is unchanged' unchanged deployment/display .spec.template.spec -n {{param.ns}}
