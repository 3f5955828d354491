kubectl delete clusterrolebinding helpdesk
for pair in users:trainee groups:customers; do
  kubectl create clusterrole "as-${pair#*:}" --verb=impersonate --resource="${pair%:*}" --resource-name="${pair#*:}"
  kubectl create clusterrolebinding "as-${pair#*:}" --clusterrole="as-${pair#*:}" --user=helpdesk
done
