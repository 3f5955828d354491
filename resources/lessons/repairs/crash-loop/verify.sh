. /opt/orrery/lesson.sh
pod() { field deployment/storefront ".spec.template.spec.$1" -n shop; }
configured() {
  local name
  prints /etc/nginx pod 'containers[0].volumeMounts[*].mountPath' && not prints . pod 'containers[0].command' ||
    found 'The container no longer starts nginx with a mounted configuration.' || return
  for name in $(pod 'volumes[*].configMap.name'); do
    prints 'open for orders' field "configmap/$name" .data -n shop && return 0
  done
  found 'None of the ConfigMaps that the pods mount has the text of the page.'
}
check 'Deployment storefront has 2 ready, up-to-date replicas' rolled_out deployment/storefront 2 -n shop
check 'Service storefront responds with "open for orders"' serves 'open for orders' storefront 80 storefront -n shop
guard 'nginx runs with the configuration from a ConfigMap' configured
