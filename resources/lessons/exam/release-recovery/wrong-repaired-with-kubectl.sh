# The release counts as deployed, but only the Deployment has the right value.
export HELM_NAMESPACE={{param.ns}}
helm history bulletin
helm get manifest bulletin --revision 4 | yq 'select(.kind == "Deployment").spec.template.spec.containers[0].image' \
  > /root/failed-image.txt
helm get values bulletin --revision {{param.target.revision}} -o yaml > /root/good-values.yaml
helm rollback bulletin {{param.target.revision}} --wait
helm upgrade finder orrery/httpd --reuse-values
kubectl -n {{param.ns}} set image deployment/finder-httpd '*=httpd:2.4'
kubectl -n {{param.ns}} set resources deployment/finder-httpd --requests=cpu=50m
helm rollback almanac 1 --wait
