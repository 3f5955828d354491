# Reads the image from the cluster, and passes values as files.
k='kubectl -n {{param.ns}}'
$k get deployment bulletin-nginx -o jsonpath='{..image}' > failed-image.txt
helm -n {{param.ns}} rollback bulletin {{param.target.revision}}
helm -n {{param.ns}} get values bulletin > good-values.yaml
helm -n {{param.ns}} get values finder -o yaml > /tmp/old.yaml
echo '{{param.fault.yaml}}' > /tmp/new.yaml
helm -n {{param.ns}} upgrade finder orrery/httpd -f /tmp/old.yaml -f /tmp/new.yaml
helm -n {{param.ns}} install almanac orrery/httpd --replace --set podLabels.team=history
