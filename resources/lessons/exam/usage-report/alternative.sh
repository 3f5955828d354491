# Adds a role instead of editing one, and sorts with the shell's tools.
kubectl create clusterrole scrape --verb=get,list,watch --resource=nodes,pods,nodes/metrics
kubectl create clusterrolebinding scrape --clusterrole=scrape --serviceaccount=kube-system:metrics-server
kubectl patch apiservice v1beta1.metrics.k8s.io --type=merge -p 'spec: {service: {namespace: kube-system}}'
kubectl -n kube-system patch service metrics-server -p 'spec: {ports: [{port: 443, targetPort: 10250}]}'
until kubectl top pod pipeline -n north; do sleep 15; done
declare -A column=([CPU]=3 [memory]=4)
largest() { sort -n -k "${column[$1]}" | tail -1; }
kubectl top pods -A -l billing=metered | largest {{param.measure.text}} |
  awk '{printf "%s/%s", $1, $2}' > report/pod.txt
kubectl top pod pipeline -n north --containers | largest {{param.measure.container}} |
  awk '{print $2}' > report/container.txt
for index in 2 1 0; do kubectl -n south logs edge-$index access; done |
  awk '$3 == "status={{param.status}}"' > report/requests.log
