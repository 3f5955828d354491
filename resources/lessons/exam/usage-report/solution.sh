# {{param.route.cause}}.
kubectl -n kube-system get {{param.route.object}} -o yaml |
  sed 's|{{param.route.bad}}|{{param.route.good}}|' | kubectl replace -f -
# {{param.access.cause}}.
kubectl -n kube-system get {{param.access.object}} -o yaml |
  sed 's|{{param.access.bad}}|{{param.access.good}}|' | kubectl replace -f -
until kubectl top pod pipeline -n north; do sleep 15; done

cd /root/report
kubectl top pods -A -l billing=metered --sort-by={{param.measure.sort}} --no-headers |
  awk 'NR == 1 {print $1 "/" $2}' > pod.txt
kubectl top pod pipeline -n north --containers --sort-by="$(tr A-Z a-z <<< {{param.measure.container}})" --no-headers |
  awk 'NR == 1 {print $2}' > container.txt
{{#hard}}
# With a selector, kubectl shows only the last 10 lines of each pod unless --tail says otherwise.
kubectl -n south logs -l app=edge -c access --tail=-1 | grep status={{param.status}} > requests.log
{{/hard}}
