. /opt/orrery/lesson.sh
withholds_traffic() {
  probes_server readinessProbe 60 deployment/storefront -n shop &&
    saying 'The Service sends requests to pods that are not ready' \
      equals '' service/storefront .spec.publishNotReadyAddresses -n shop
}
check 'Deployment storefront has 2 ready, up-to-date replicas' rolled_out deployment/storefront 2 -n shop
check 'Service storefront responds on port 80' serves nginx storefront 80 storefront -n shop
guard 'A pod that cannot serve would stop receiving traffic within a minute' withholds_traffic
