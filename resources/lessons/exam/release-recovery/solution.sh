export HELM_NAMESPACE={{param.ns}}
helm history bulletin
helm get manifest bulletin --revision 4 | yq 'select(.kind == "Deployment").spec.template.spec.containers[0].image' \
  > /root/failed-image.txt
# Compare the values of revisions 1 to 3. Without a number, a rollback goes back by one.
helm get values bulletin --revision {{param.target.revision}} -o yaml > /root/good-values.yaml
helm rollback bulletin {{param.target.revision}} --wait
# A failed release can be upgraded. --reuse-values keeps what --set does not name.
helm upgrade finder orrery/httpd --reuse-values --set {{param.fault.fix}} --wait
{{#hard}}
# Its history was kept, so a rollback restores it.
helm rollback almanac 1 --wait
{{/hard}}
