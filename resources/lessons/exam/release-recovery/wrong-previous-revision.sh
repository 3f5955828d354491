# Rolls back by one revision, without reading the values.
export HELM_NAMESPACE={{param.ns}}
helm history bulletin
helm get manifest bulletin --revision 4 | yq 'select(.kind == "Deployment").spec.template.spec.containers[0].image' \
  > /root/failed-image.txt
helm get values bulletin --revision {{param.target.revision}} -o yaml > /root/good-values.yaml
helm rollback bulletin --wait
helm upgrade finder orrery/httpd --reuse-values --set {{param.fault.fix}} --wait
helm rollback almanac 1 --wait
