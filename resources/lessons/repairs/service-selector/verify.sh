. /opt/orrery/lesson.sh
reaches_new_pods() {
  local selector labels pair
  selector=$(field service/storefront .spec.selector -n shop | tr '{},' '   ')
  labels=$(field deployment/storefront .spec.template.metadata.labels -n shop)
  field service/storefront .metadata.name -n shop || return
  for pair in ${selector:-none}; do
    [[ $labels == *"$pair"* ]] || found 'A new pod of the Deployment would get no requests from the Service.' || return
  done
}
check 'Deployment storefront has 2 ready replicas' rolled_out deployment/storefront 2 -n shop
check 'Service storefront responds on port 80' serves nginx storefront 80 storefront -n shop
check 'Replacement pods would receive traffic too' reaches_new_pods
