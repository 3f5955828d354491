. /opt/orrery/lesson.sh
declare -A pod=([cpu]={{param.pods.cpu}} [memory]={{param.pods.memory}}) container=([CPU]=parse [memory]=store)
holds() { [ "$(tr -d '[:space:]' < "/root/report/$1")" = "$2" ]; }
can() { kubectl auth can-i --request-timeout=3s --as system:serviceaccount:kube-system:metrics-server "$@"; }
may_scrape() {
  can get nodes --subresource=metrics && can list pods -A && not can list secrets -A && not can delete nodes
}
has_lines() { [ "$(grep . /root/report/requests.log | sort)" = "$(cat /opt/orrery/requests.log)" ]; }
check 'metrics-server has the rights that it needs, and no broad ones' may_scrape
check 'kubectl top shows the usage of nodes' prints '^node01 +[0-9]+m' kubectl top nodes --request-timeout=5s
check 'pod.txt names the metered pod that uses the most {{param.measure.text}}' \
  holds pod.txt "${pod[{{param.measure.sort}}]}"
check 'container.txt names the container that uses the most {{param.measure.container}}' \
  holds container.txt "${container[{{param.measure.container}}]}"
{{#hard}}
check 'requests.log has exactly the lines with status {{param.status}}' has_lines
{{/hard}}
