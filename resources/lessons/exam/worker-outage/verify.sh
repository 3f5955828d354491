. /opt/orrery/lesson.sh
reports() {
  local renewed
  renewed=$(field lease/node01 .spec.renewTime -n kube-node-lease) && (($(date +%s) - $(date -d "$renewed" +%s) < 30))
}
runs_on_worker() {
  rolled_out deployment/render 2 -n {{param.ns}} &&
    satisfies pods 'all(.items[]; .spec.nodeName == "node01" and (.spec.hostNetwork | not))' \
      -l app=render -n {{param.ns}}
}
check 'The container runtime on node01 answers' timeout 10 ssh node01 crictl ps
check 'The kubelet reports to the API server' reports
check 'node01 is Ready' ready node/node01
check 'Both replicas of render are ready on node01' runs_on_worker
{{#hard}}
check 'The runtime and the kubelet start at boot' \
  ssh node01 'systemctl is-enabled containerd && systemctl is-enabled kubelet'
check 'node01 has room for {{param.pods}} pods' equals {{param.pods}} node/node01 .status.capacity.pods
{{/hard}}
guard 'node01 was not joined again' unchanged node/node01 .metadata.uid
guard 'The Deployment render is unchanged' unchanged deployment/render .spec.template.spec -n {{param.ns}}
