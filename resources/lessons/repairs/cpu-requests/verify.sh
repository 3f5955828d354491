. /opt/orrery/lesson.sh
# Read from the pods, since a request can also come from a limit or a LimitRange.
requests() {
  kubectl -n shop get pods -l app=storefront -o 'jsonpath={.items[*].spec.containers[0].resources.requests.cpu}'
}
check 'Deployment storefront has 2 ready, up-to-date replicas' rolled_out deployment/storefront 2 -n shop
check 'Service storefront responds on port 80' serves nginx storefront 80 storefront -n shop
check 'Each replica has a tenth of a CPU reserved' saying 'The CPU requests of the pods are: \(split(" ") | words)' \
  prints '^100m 100m$' requests
