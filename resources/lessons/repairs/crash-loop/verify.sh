. /opt/orrery/lesson.sh
configured() {
  local names
  names=$(field deployment/storefront .spec.template.spec -n shop | jq -er '.volumes as $volumes | .containers[0]
    | select(.command == null) | .volumeMounts[]? | select(.mountPath | startswith("/etc/nginx")).name as $name
    | $volumes[] | select(.name == $name) | .configMap, .projected.sources[]?.configMap | .name | values') ||
    found 'The container no longer starts nginx with a configuration from a ConfigMap.' || return
  kubectl -n shop get configmap $names -o json | grep -q 'server' ||
    found 'None of the ConfigMaps that the pods mount in /etc/nginx configures a server.'
}
check 'Deployment storefront has 2 ready, up-to-date replicas' rolled_out deployment/storefront 2 -n shop
check 'Service storefront responds with "open for orders"' serves 'open for orders' storefront 80 storefront -n shop
guard 'nginx runs with the configuration from a ConfigMap' configured
