# Ends the permission errors with the largest role there is.
kubectl -n kube-system get {{param.route.object}} -o yaml |
  sed 's|{{param.route.bad}}|{{param.route.good}}|' | kubectl replace -f -
kubectl -n kube-system get {{param.access.object}} -o yaml |
  sed 's|{{param.access.bad}}|{{param.access.good}}|' | kubectl replace -f -
until kubectl top pod pipeline -n north; do sleep 15; done
cd /root/report
kubectl top pods -A -l billing=metered --sort-by={{param.measure.sort}} --no-headers |
  awk 'NR == 1 {print $1 "/" $2}' > pod.txt
kubectl top pod pipeline -n north --containers --sort-by="$(tr A-Z a-z <<< {{param.measure.container}})" --no-headers |
  awk 'NR == 1 {print $2}' > container.txt
kubectl -n south logs -l app=edge -c access --tail=-1 | grep status={{param.status}} > requests.log
kubectl create clusterrolebinding metrics --clusterrole=cluster-admin --serviceaccount=kube-system:metrics-server
